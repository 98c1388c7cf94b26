package dev.tidings.benchmarks;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.pieces.Pieces;
import dev.tidings.benchmarks.report.Machine;
import dev.tidings.benchmarks.report.RatioPlot;
import dev.tidings.benchmarks.report.Report;
import dev.tidings.benchmarks.report.ResultTable;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.TimelinePlot;
import dev.tidings.benchmarks.scenario.Backlog;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.Both;
import dev.tidings.benchmarks.scenario.Bystanders;
import dev.tidings.benchmarks.scenario.CommitToEffect;
import dev.tidings.benchmarks.scenario.ConsoleCost;
import dev.tidings.benchmarks.scenario.Consume;
import dev.tidings.benchmarks.scenario.Drain;
import dev.tidings.benchmarks.scenario.EventAppends;
import dev.tidings.benchmarks.scenario.EventCases;
import dev.tidings.benchmarks.scenario.EventGrowth;
import dev.tidings.benchmarks.scenario.EventHandling;
import dev.tidings.benchmarks.scenario.HalfFails;
import dev.tidings.benchmarks.scenario.HeldSnapshot;
import dev.tidings.benchmarks.scenario.InstalledRabbit;
import dev.tidings.benchmarks.scenario.Latency;
import dev.tidings.benchmarks.scenario.MonitoringCost;
import dev.tidings.benchmarks.scenario.Once;
import dev.tidings.benchmarks.scenario.OutboxLatency;
import dev.tidings.benchmarks.scenario.OutboxRate;
import dev.tidings.benchmarks.scenario.Publish;
import dev.tidings.benchmarks.scenario.Retry;
import dev.tidings.benchmarks.scenario.SagaTime;
import dev.tidings.benchmarks.scenario.Scenario;
import dev.tidings.benchmarks.scenario.Startup;
import dev.tidings.benchmarks.scenario.Waiting;
import dev.tidings.benchmarks.scenario.WaitingOnce;
import dev.tidings.testkit.internal.compatibility.PreviousRelease;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Runs scenarios. Prints tables to standard output and progress to standard error, and writes JSON and a plot to files.
 */
@Command(
        name = "tidings bench",
        description = {
            "Measures Tidings beside the bare client, PerfTest, Spring AMQP and pgbench (install it first), on a private"
                    + " RabbitMQ node and, if a scenario needs one, a private PostgreSQL. Prints a table for each scenario:"
                    + " rates, ratios to a baseline, latencies, and the cost of a message.",
            "Run nothing else meanwhile; startup stops if another demo runs here. If rabbitmq-server is missing and this"
                    + " user may install packages, installs Debian's.%n"
        },
        usageHelpWidth = 120,
        mixinStandardHelpOptions = true,
        versionProvider = Bench.Version.class)
public final class Bench implements Callable<Integer> {

    /** Exit code for wrong arguments; see docs/operations/command-line.md. */
    private static final int USAGE = 2;

    private static final String PIECES = "pieces";

    /** No parameters, because pgbench and each contender must be able to use the same address. */
    private static final Pattern DATABASE = Pattern.compile("jdbc:postgresql://[^/?@:]+(:[0-9]+)?/[^/?]+");

    /** The scenarios that run by default. */
    private static final List<Scenario> USUAL =
            List.of(new Publish(), new Consume(), new Both(), new Latency(), new Waiting());

    private static final List<Scenario> ON_REQUEST = List.of(
            new Startup(),
            new OutboxRate(),
            new Once(),
            new CommitToEffect(),
            new MonitoringCost(),
            new EventAppends(),
            new EventCases(),
            new EventHandling(),
            new EventGrowth(),
            new Retry(),
            new HalfFails(),
            new SagaTime(),
            new WaitingOnce(),
            new OutboxLatency(),
            new Backlog(),
            new Drain(),
            new HeldSnapshot(),
            new Bystanders(),
            new ConsoleCost());

    private final List<Scenario> usual;
    private final List<Scenario> onRequest;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Parameters(arity = "0..*", paramLabel = "<scenario>", description = "Scenarios to run; see below.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Time for one contender in one round; default 5. It is 10 for outbox, once, retry,"
                    + " half-fails, saga and outbox-latency, 3 for event-cases, 20 for console and 60 for bystanders.")
    private @Nullable Double seconds;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            description = "Turns of each contender; default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--backlog",
            paramLabel = "N",
            defaultValue = "" + BenchPlan.USUAL_BACKLOG,
            description = "Waiting messages in the scenarios backlog and drain; default ${DEFAULT-VALUE}.")
    private int backlog;

    @Option(
            names = "--held",
            paramLabel = "N",
            defaultValue = "" + BenchPlan.USUAL_HELD_SECONDS,
            description = "Seconds for which held-snapshot holds its transaction; default ${DEFAULT-VALUE}.")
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
            description = "A built checkout of an earlier release. The scenarios publish, consume, outbox, once and"
                    + " events then compare Tidings with that release alone.")
    private @Nullable Path previous;

    @Option(
            names = "--database",
            paramLabel = "URL",
            description = "jdbc:postgresql://host:port/database to measure on, with TIDINGS_DATABASE_USER and"
                    + " TIDINGS_DATABASE_PASSWORD. It must be PostgreSQL 15 or newer. Creates schemas there and drops"
                    + " them at the end. Default: a private PostgreSQL 18.")
    private @Nullable String database;

    @Option(names = "--json", paramLabel = "FILE", description = "Writes every round and the summary.")
    private @Nullable Path json;

    @Option(
            names = "--plot",
            paramLabel = "FILE",
            description = "Draws the ratios to the baselines, or the progress of drain, as SVG.")
    private @Nullable Path plot;

    private Bench(List<Scenario> usual, List<Scenario> onRequest) {
        this.usual = usual;
        this.onRequest = onRequest;
    }

    /** Exit code 0: everything was measured. 1: a scenario failed. 2: wrong arguments. */
    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return commandLine(USUAL, ON_REQUEST);
    }

    static CommandLine commandLine(List<Scenario> usual, List<Scenario> onRequest) {
        var commandLine = new CommandLine(new Bench(usual, onRequest));
        commandLine.getCommandSpec().exitCodeOnInvalidInput(USAGE);
        commandLine.getCommandSpec().usageMessage().footer(footer(usual, onRequest));
        return commandLine;
    }

    private static String[] footer(List<Scenario> usual, List<Scenario> onRequest) {
        var lines = new ArrayList<String>();
        lines.add("");
        lines.add("Scenarios that run by default:");
        for (var scenario : usual) lines.add(line(scenario.name(), scenario.description()));
        lines.add("Scenarios that run only if named (from outbox to console, with PostgreSQL):");
        for (var scenario : onRequest) lines.add(line(scenario.name(), scenario.description()));
        lines.add(line(PIECES, "cost of each step without a network, measured by JMH"));
        return lines.toArray(String[]::new);
    }

    private static String line(String name, String description) {
        return "  %-14s %s".formatted(name, description).replace("%", "%%");
    }

    @Override
    public Integer call() throws Exception {
        var chosen = chosen();
        for (var scenario : chosen) plan(scenario);
        boolean pieces = names.contains(PIECES);
        requireSense(chosen, pieces);
        var targets = Stream.of(json, plot)
                .flatMap(Stream::ofNullable)
                .map(Target::new)
                .toList();
        for (var target : targets) require(target);
        boolean complete = true;
        var outcomes = new ArrayList<ScenarioResult>();
        for (var scenario : chosen) complete &= run(scenario, plan(scenario), outcomes);
        if (!outcomes.isEmpty()) report(outcomes);
        if (pieces) out().println(Pieces.run());
        return complete ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private BenchPlan plan(Scenario scenario) {
        try {
            return new BenchPlan(
                            seconds == null ? scenario.usualSeconds() : seconds,
                            rounds,
                            backlog,
                            heldSeconds,
                            givenDatabase(),
                            keys,
                            previousClassPath())
                    .withRows(rows);
        } catch (IllegalArgumentException e) {
            throw wrong("--" + e.getMessage());
        }
    }

    private String previousClassPath() {
        try {
            return previous == null ? "" : PreviousRelease.classPath(previous);
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    private @Nullable Place givenDatabase() {
        if (database == null) return null;
        if (!DATABASE.matcher(database).matches())
            throw wrong("--database must be jdbc:postgresql://host:port/database, not " + database);
        return new Place(
                Place.NOWHERE,
                database,
                System.getenv().getOrDefault("TIDINGS_DATABASE_USER", System.getProperty("user.name")),
                System.getenv().getOrDefault("TIDINGS_DATABASE_PASSWORD", ""));
    }

    /** Returns the scenarios in their own order, so that the expensive ones come last. */
    private List<Scenario> chosen() {
        if (names.isEmpty()) return usual;
        var all = Stream.concat(usual.stream(), onRequest.stream()).toList();
        Set<String> known = all.stream().map(Scenario::name).collect(Collectors.toCollection(LinkedHashSet::new));
        known.add(PIECES);
        for (var name : names)
            if (!known.contains(name))
                throw wrong("Unknown scenario " + name + ". Choose from: " + String.join(", ", known) + ".");
        return all.stream().filter(scenario -> names.contains(scenario.name())).toList();
    }

    private void requireSense(List<Scenario> chosen, boolean pieces) {
        if (plot != null && chosen.size() > 1 && chosen.stream().anyMatch(Drain.class::isInstance))
            throw wrong("--plot draws one picture: run drain alone.");
        if (!chosen.isEmpty()) return;
        if (!pieces) throw wrong("Name a scenario.");
        if (json != null || plot != null) throw wrong("--json and --plot do not work with pieces.");
    }

    private void require(Target target) {
        try {
            target.requireWritable();
        } catch (IOException e) {
            throw wrong("Cannot write " + target.file() + ": " + e);
        }
    }

    /** Runs a scenario. Returns false if it fails, so that the results of the others are kept. */
    private boolean run(Scenario scenario, BenchPlan plan, List<ScenarioResult> outcomes) throws InterruptedException {
        err().println(scenario.name() + ": " + scenario.description());
        try {
            for (var outcome : scenario.run(plan)) {
                outcomes.add(outcome);
                out().println(new ResultTable(outcome, Ansi.AUTO.enabled()).text());
                out().println();
            }
            return true;
        } catch (InterruptedException e) {
            throw e;
        } catch (BenchException e) {
            err().println(scenario.name() + " failed: " + e.getMessage());
        } catch (Exception e) {
            err().println(scenario.name() + " failed:");
            e.printStackTrace(err());
        }
        return false;
    }

    private void report(List<ScenarioResult> outcomes) throws IOException {
        var report = new Report(Machine.here(InstalledRabbit.version()), outcomes);
        out().println(report.environment().text());
        if (json != null) new Target(json).write(report.json());
        if (plot == null) return;
        var timelines = outcomes.stream()
                .flatMap(outcome -> outcome.timelines().stream())
                .toList();
        if (!timelines.isEmpty()) {
            new Target(plot).write(new TimelinePlot(timelines).svg());
            return;
        }
        var picture = new RatioPlot(outcomes);
        if (picture.isEmpty()) err().println("Nothing to plot: none of these scenarios has a baseline.");
        else new Target(plot).write(picture.svg());
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }

    private PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Prints the environment, like the reports. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return Machine.here(InstalledRabbit.version()).text().lines().toArray(String[]::new);
        }
    }
}
