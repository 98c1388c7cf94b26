package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.service.Books;
import dev.tidings.benchmarks.service.SpringStack;
import dev.tidings.benchmarks.service.Variant;
import dev.tidings.benchmarks.worker.Library;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Turns of pairs of services. It ends the services when it is closed. */
public final class PairTurns implements AutoCloseable {

    private static final int PER_SECOND = 150;

    private final DatabaseStage database;
    private final SharedTurn shared;
    private final Crew crew = new Crew();
    private long commits; // of all turns

    /** Creates the tables of the services, so it comes before their start. */
    public PairTurns(DatabaseStage database, SharedTurn shared) throws SQLException {
        this.database = database;
        this.shared = shared;
        database.execute(Books.script(Books.SENT));
        database.execute(Books.script(Books.RECEIVED));
        database.execute(SpringStack.TABLES);
    }

    /** @param release null for the current code */
    public record Pair(
            Crew.Member subscriber,
            Crew.Member publisher,
            Place place,
            @Nullable Path release) {}

    public Pair start(Library subscriber, Library publisher, URI broker, @Nullable Path release) {
        var place = database.place(broker);
        return new Pair(crew.add(subscriber, place, release), crew.add(publisher, place, release), place, release);
    }

    /** Starts another publisher for the same subscriber. */
    public Pair beside(Pair pair, Library publisher) {
        return new Pair(pair.subscriber, crew.add(publisher, pair.place, pair.release), pair.place, pair.release);
    }

    /** @param suffix tells the variant in the contender's name */
    public Entrant entrant(Pair pair, String suffix, Variant variant) {
        return new Entrant(
                pair.publisher.name(suffix),
                pair.publisher.worker().publishing() + "; "
                        + pair.subscriber.worker().consuming() + suffix,
                pace -> take(pair, pace, variant));
    }

    /**
     * Measures the latencies of these contenders, and of a second publisher for each pair of Tidings.
     *
     * @param baseline chooses a contender's name from the results
     */
    public ScenarioResult latencies(
            Scenario scenario,
            BenchPlan plan,
            List<Entrant> warm,
            List<Pair> ours,
            Function<List<Series>, String> baseline)
            throws Exception {
        var relays = activeRelays(ours);
        var standbys = ours.stream()
                .map(pair -> entrant(beside(pair, pair.publisher.library()), ", standby", Variant.USUAL))
                .toList();
        var series = Entrant.atRate(PER_SECOND, scenario, plan, warm, standbys);
        var note = relays.equals(activeRelays(ours))
                ? " A standby is a second publisher, whose relay has no lanes."
                : " The lanes moved during the run, so a standby did not always stand by.";
        return ScenarioResult.ofTails(
                scenario.name() + " latency",
                CommitToEffect.ofLatencies(PER_SECOND) + (ours.isEmpty() ? "" : note),
                baseline.apply(series),
                series);
    }

    private List<String> activeRelays(List<Pair> pairs) throws SQLException, InterruptedException {
        var relays = new ArrayList<String>();
        for (var pair : pairs) relays.add(database.activeRelays(pair.publisher.own(Schemas.SCHEMA)));
        return relays;
    }

    /** A turn lasts from its first transaction to its last effect, so that no work is left out. */
    private Measurement take(Pair pair, Pace pace, Variant variant) throws Exception {
        tidy(pair.subscriber);
        shared.begin(variant, CommitToEffect.untimed(pace));
        var subscriber = pair.subscriber.worker();
        var measured = DatabaseCpu.during(database, () -> {
            subscriber.consume();
            subscriber.soFar(); // its answer shows that the subscriber counts
            var published = pair.publisher.worker().publish(pace);
            commits += published.messages();
            return subscriber.until(published.messages()).withCostOf(published);
        });
        database.awaitEmpty(pair.publisher.own(Schemas.SCHEMA) + ".outbox");
        CommitToEffect.requireOneEffectEach(database, commits);
        return measured;
    }

    /**
     * Does not analyze the Spring stack's empty tables, which would lead the planner to scan them. Tidings keeps its inbox,
     * because links name the events of earlier turns.
     */
    private void tidy(Crew.Member next) throws SQLException {
        database.execute("truncate " + SpringStack.PUBLICATIONS);
        database.execute("truncate " + SpringStack.HANDLED);
        database.tidy(next.own(Schemas.SCHEMA) + ".outbox", Books.SENT, Books.RECEIVED);
    }

    @Override
    public void close() throws IOException {
        crew.close();
    }
}
