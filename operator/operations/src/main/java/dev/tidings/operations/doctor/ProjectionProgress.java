package dev.tidings.operations.doctor;

import static dev.tidings.internal.trouble.TroubleKind.APPEND_OPEN;
import static dev.tidings.internal.trouble.TroubleKind.PROJECTION_BEHIND;
import static dev.tidings.internal.trouble.TroubleKind.PROJECTION_PARKED;
import static dev.tidings.internal.trouble.TroubleKind.PROJECTION_STOPPED;

import dev.tidings.operations.doctor.Tables.Found;
import dev.tidings.operations.text.Ages;
import dev.tidings.operations.text.Sentences;
import dev.tidings.operations.text.Tool;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Check that the read models are up to date. */
record ProjectionProgress(Tables tables) implements Check {

    /** The function {@code troubles} counts no more events. */
    private static final int MOST_EVENTS = 10_000;

    private static final String ONE_PARKED = """
        select stream_type || '/' || stream_id || ' (' || left(why, 300) || ')' from {schema}.event_parked
         where projection = ? order by shard, stream_type, stream_id limit 1""";

    @Override
    public String about() {
        return "projections of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        var findings = new ArrayList<Finding>();
        for (var each : tables.troubles(PROJECTION_PARKED)) findings.add(parked(each));
        for (var each : tables.troubles(PROJECTION_BEHIND)) findings.add(behind(each));
        for (var each : tables.troubles(PROJECTION_STOPPED)) findings.add(stopped(each));
        for (var each : tables.troubles(APPEND_OPEN)) findings.add(heldBack(each));
        return findings;
    }

    private Finding parked(Found projection) throws SQLException {
        var one = tables.service().query(ONE_PARKED, row -> row.getString(1), projection.name());
        return Finding.of(
                        PROJECTION_PARKED,
                        projection.name(),
                        "projection " + projection.name(),
                        "parked streams, whose read model is stale: " + tables.countFound(projection.count())
                                + (one.isEmpty() ? "" : "; the first: " + one.getFirst()),
                        "Fix the handler, then run " + command("events retry " + projection.name() + " STREAM")
                                + " for each stream. events projections lists them.")
                .saying("The read model is stale for "
                        + Sentences.count(tables.countFound(projection.count()), "parked stream", "parked streams")
                        + "." + (one.isEmpty() ? "" : " The first is " + Sentences.quoted(one.getFirst()) + "."));
    }

    private Finding behind(Found projection) {
        return Finding.of(
                        PROJECTION_BEHIND,
                        projection.name(),
                        "projection " + projection.name(),
                        "is behind; " + waiting(projection),
                        "Start the service that runs it. If it runs, search its log for \"handler stuck\" and for errors of this"
                                + " projection. " + command("events projections") + " shows whether it advances.")
                .saying(waitingSentence(projection));
    }

    private Finding stopped(Found projection) {
        return Finding.of(
                PROJECTION_STOPPED,
                projection.name(),
                "projection " + projection.name(),
                "no instance has reported for " + Ages.text(projection.age()) + ": none runs it, or its handler hangs",
                "Start the service that runs it, or see its log. If nobody needs the projection any more, run "
                        + command("events retire " + projection.name()));
    }

    private Finding heldBack(Found events) {
        var open = tables.store().events().openAppend();
        return Finding.of(
                        APPEND_OPEN,
                        "",
                        "events of " + tables.schema(),
                        "a transaction has appended events and is still open, so all projections wait; "
                                + waiting(events),
                        open == null
                                ? "The transaction has just ended. Check again."
                                : "End the transaction of process " + open.process() + " (" + open.application()
                                        + "). To roll it back: select pg_terminate_backend(" + open.process() + ");")
                .saying("A transaction has appended events and is still open, so " + waitingSentence(events));
    }

    private String waiting(Found events) {
        return "waiting events: " + count(events) + ", the oldest for " + Ages.text(events.age());
    }

    private String waitingSentence(Found events) {
        return Sentences.count(count(events), "event waits", "events wait") + ", the oldest for "
                + Ages.text(events.age()) + ".";
    }

    private String count(Found events) {
        return events.count() < MOST_EVENTS ? tables.countFound(events.count()) : "at least " + MOST_EVENTS;
    }

    private String command(String words) {
        return Tool.COMMAND + " " + words + " --schema " + tables.schema();
    }
}
