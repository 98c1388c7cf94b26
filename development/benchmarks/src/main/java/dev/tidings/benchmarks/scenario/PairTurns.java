package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.service.Books;
import dev.tidings.benchmarks.service.SpringStack;
import dev.tidings.benchmarks.service.Variant;
import java.sql.SQLException;

/** Turns of pairs of services. Each pair is a crew of a subscriber and its publisher. */
public final class PairTurns {

    private final DatabaseStage database;
    private final SharedTurn shared;
    private long commits; // of all turns

    /** Creates the tables of the services, so it comes before their start. */
    public PairTurns(DatabaseStage database, SharedTurn shared) throws SQLException {
        this.database = database;
        this.shared = shared;
        database.execute(Books.script(Books.SENT));
        database.execute(Books.script(Books.RECEIVED));
        database.execute(SpringStack.TABLES);
    }

    public static Hop hop(Crew pair) {
        return new Hop(
                pair.members().getLast().worker(), pair.members().getFirst().worker());
    }

    /** A turn lasts from its first transaction to its last effect, so that no work is left out. */
    public Measurement take(Crew pair, Pace pace, boolean batched) throws SQLException {
        shared.begin(
                batched
                        ? (pair.members().getLast().name().startsWith("Tidings") ? Variant.BATCHED : Variant.WAITING)
                        : Variant.USUAL,
                CommitToEffect.untimed(pace));
        return take(pair, pace);
    }

    Measurement takeWithLists(Crew pair, Pace pace) throws SQLException {
        shared.begin(Variant.LISTS, CommitToEffect.untimed(pace));
        return take(pair, pace);
    }

    private Measurement take(Crew pair, Pace pace) throws SQLException {
        var services = hop(pair);
        tidy(pair.members().getFirst());
        services.consumer().consume();
        services.consumer().soFar(); // its answer shows that the subscriber counts
        var published = services.publisher().publish(pace);
        var effects = services.consumer().until(published.messages());
        commits += published.messages();
        CommitToEffect.requireOneEffectEach(database, commits);
        return effects.withCostOf(published);
    }

    /** Does not analyze the Spring stack's empty tables, which would lead the planner to scan them. */
    private void tidy(Crew.Member next) throws SQLException {
        database.execute("truncate " + SpringStack.PUBLICATIONS);
        database.execute("truncate " + SpringStack.HANDLED);
        database.forgetInbox(next.own(Schemas.READER));
        database.tidy(next.own(Schemas.SCHEMA) + ".outbox", Books.SENT, Books.RECEIVED);
    }
}
