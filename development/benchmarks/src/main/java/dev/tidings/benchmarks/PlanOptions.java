package dev.tidings.benchmarks;

import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.Scenario;
import dev.tidings.fixtures.PreviousRelease;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how large a measurement is, and where it runs. */
final class PlanOptions {

    /** No parameters, because pgbench and each contender must be able to use the same address. */
    private static final Pattern DATABASE = Pattern.compile("jdbc:postgresql://[^/?@:]+(:[0-9]+)?/[^/?]+");

    private static final Pattern DELAY = Pattern.compile("([0-9]{1,2}(?:\\.[0-9]{1,3})?)ms");

    private static final double SECONDS_OF_GOALS = 3;

    @Option(
            names = "--goals",
            description = "Ends with one table of the main ratios. Without names, runs all scenarios of that table.")
    private boolean goals;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Time for one contender in one round; default 5. It is 10 for outbox, once and saga,"
                    + " 3 for size, waiting-sagas and postgres-kill, 20 for postgres-idle and"
                    + " 50 for console. With --goals, it is 3.")
    private @Nullable Double seconds;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            description = "Turns of each contender; default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            defaultValue = "" + BenchPlan.USUAL_MOST_WARM_UP,
            description = "The most turns of one contender before the rounds; default ${DEFAULT-VALUE}.")
    private int warmUp;

    @Option(
            names = "--backlog",
            paramLabel = "N",
            defaultValue = "" + BenchPlan.USUAL_BACKLOG,
            description = "Waiting messages in postgres-backlog, kafka-backlog and drain, and open sagas in"
                    + " size and waiting-sagas; default ${DEFAULT-VALUE}.")
    private int backlog;

    @Option(
            names = "--held",
            paramLabel = "N",
            defaultValue = "" + BenchPlan.USUAL_HELD_SECONDS,
            description = "Seconds for which postgres-held holds a transaction; default ${DEFAULT-VALUE}.")
    private double heldSeconds;

    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "0",
            description = "Keys of the last six days that the inbox has in the scenario once; default none.")
    private int keys;

    @Option(
            names = "--rows",
            paramLabel = "N",
            defaultValue = "" + BenchPlan.USUAL_ROWS,
            description = "Rows in all tables together in the scenario console; default ${DEFAULT-VALUE}.")
    private int rows;

    @Option(
            names = "--previous",
            paramLabel = "DIR",
            description = "A built checkout of an earlier release. It joins the scenarios publish, consume, outbox,"
                    + " once, saga, events, size, postgres-kill and *-effect.")
    private @Nullable Path previous;

    @Option(
            names = "--database",
            paramLabel = "URL",
            description = "jdbc:postgresql://host:port/database to measure on, with TIDINGS_DATABASE_USER and"
                    + " TIDINGS_DATABASE_PASSWORD. It must be PostgreSQL 15 or newer. Creates schemas there and drops"
                    + " them at the end. Default: a private PostgreSQL 18.")
    private @Nullable String database;

    @Option(
            names = "--database-delay",
            paramLabel = "TIME",
            description = "Puts a proxy before the database that adds this time to each round trip, such as 1ms, and"
                    + " counts the round trips. With 0ms, it only counts.")
    private @Nullable String delay;

    boolean goals() {
        return goals;
    }

    /** Describes these options for the reader of a plot. */
    String conditions() {
        return "Medians and ranges of " + rounds + (rounds == 1 ? " round" : " rounds")
                + (delay == null ? "" : ", with " + delay + " added to each round trip to the database");
    }

    /** @throws IllegalArgumentException with a message for the user, if an option is invalid */
    BenchPlan plan(Scenario scenario) {
        var given = givenDatabase();
        if (previous != null) PreviousRelease.classPath(previous);
        double usualSeconds = goals ? SECONDS_OF_GOALS : scenario.usualSeconds();
        try {
            return new BenchPlan(
                    seconds == null ? usualSeconds : seconds,
                    rounds,
                    backlog,
                    heldSeconds,
                    given,
                    keys,
                    previous,
                    rows,
                    warmUp,
                    delay());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--" + e.getMessage(), e);
        }
    }

    private @Nullable Duration delay() {
        if (delay == null) return null;
        var millis = DELAY.matcher(delay);
        if (!millis.matches())
            throw new IllegalArgumentException(
                    "database-delay must be below 100ms, such as 1ms or 0.5ms, not " + delay);
        return Duration.ofNanos(Math.round(Double.parseDouble(millis.group(1)) * 1e6));
    }

    private @Nullable Place givenDatabase() {
        if (database == null) return null;
        if (!DATABASE.matcher(database).matches())
            throw new IllegalArgumentException(
                    "--database must be jdbc:postgresql://host:port/database, not " + database);
        return new Place(
                Place.NOWHERE,
                database,
                System.getenv().getOrDefault("TIDINGS_DATABASE_USER", System.getProperty("user.name")),
                System.getenv().getOrDefault("TIDINGS_DATABASE_PASSWORD", ""));
    }
}
