package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.cause.Cause;
import dev.tidings.operations.cause.LetterFilter;
import dev.tidings.operations.failed.CauseScan;
import dev.tidings.operations.text.Ages;
import dev.tidings.operations.text.Sentences;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Check that every message took effect or will be retried soon. */
final class UnhandledMessages implements Check {

    private static final String WAITING = "retries-waiting";

    /** The exception that refuses an id from before the retention. */
    private static final String FORGOTTEN = ".retention.ForgottenException";

    /** Comparing texts costs more than counting, so it stops earlier. */
    private static final int MOST_TEXTS = 100_000;

    /** The orders are those of the indexes unhandled_failed and unhandled_behind. */
    private static final String RETRIES = """
        select count(*), (extract(epoch from clock_timestamp() - min(came_at)) * 1000)::bigint
          from ((select came_at from {schema}.unhandled where state = 'RETRY' order by queue, last_failure, id limit ?)
                union all
                (select came_at from {schema}.unhandled where state = 'BEHIND' order by queue, subject limit ?)) u""";

    private final Tables tables;

    UnhandledMessages(Tables tables) {
        this.tables = tables;
    }

    @Override
    public String about() {
        return "messages of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        var groups = CauseScan.newest(tables.service(), LetterFilter.ALL, Math.min(tables.bound(), MOST_TEXTS));
        long read = groups.stream().mapToLong(Cause::count).sum();
        long all = read < MOST_TEXTS ? read : tables.bound();
        var findings = new ArrayList<Finding>();
        for (var group : groups)
            findings.add(dead(group, all, group.isMixed() || groups.stream().anyMatch(group::differsOnlyInText)));
        var stuck = tables.troubles(TroubleKind.RETRIES_STUCK);
        findings.add(stuck.isEmpty() ? waiting() : stuck(stuck));
        return findings;
    }

    private Finding dead(Cause group, long all, boolean needsText) {
        var exception = group.exception() == null ? "" : " " + group.exception();
        return Finding.of(
                        TroubleKind.DEAD_LETTERS,
                        group.queue(),
                        "queue " + group.queue(),
                        "dead letters" + (group.type() == null ? "" : " of " + group.type()) + ": "
                                + tables.count(group.count(), all) + ", because: " + group.reason() + exception
                                + (needsText ? ": " + group.text() : ""),
                        remedy(group))
                .saying("It has " + Sentences.count(tables.count(group.count(), all), "dead letter", "dead letters")
                        + (group.type() == null ? "" : " of the type " + group.type()) + ". The error is "
                        + Sentences.quoted(group.text()) + " (" + group.reason() + exception.replaceFirst("\\S*\\.", "")
                        + ").")
                .where("type", group.type())
                .where("reason", group.reason())
                .where("exception", group.exception())
                .where("cause", group.code());
    }

    private String remedy(Cause group) {
        var options = " --schema " + tables.schema() + " --queue " + group.queue() + " --cause " + group.code();
        var exception = group.exception();
        if (exception != null && exception.endsWith(FORGOTTEN))
            return "A replay does not help: the retention has deleted the records that detect their duplicates. "
                    + Tool.COMMAND + " dlq list" + options
                    + " says what to do for each. Then run dlq discard with the same options.";
        return "Fix the cause, then run " + Tool.COMMAND + " dlq replay" + options
                + " to replay them. To give them up, run dlq discard with the same options. dlq list lists them.";
    }

    /** @param stuck by queue. A row with a reason counts the messages whose attempt never ended */
    private Finding stuck(List<Tables.Found> stuck) {
        long suspect =
                Tables.sum(stuck.stream().filter(each -> !each.why().isEmpty()).toList());
        var queues = stuck.stream().map(Tables.Found::name).distinct().toList();
        return Finding.of(
                        TroubleKind.RETRIES_STUCK,
                        queues.size() == 1 ? queues.getFirst() : "",
                        about(),
                        "due for more than a minute, but not handled: " + tables.countFound(Tables.sum(stuck))
                                + (suspect == 0 ? "" : ", of which an attempt never ended: " + suspect),
                        "Start the services that subscribe to their queues. If they run, check their health for an open"
                                + " circuit breaker, and look for a pause. " + Tool.COMMAND + " retries list --schema "
                                + tables.schema()
                                + (queues.size() == 1 ? " --queue " + queues.getFirst() : "")
                                + " shows when each retry was due.")
                .saying(Sentences.count(tables.countFound(Tables.sum(stuck)), "retry has", "retries have")
                        + " been due for more than a minute."
                        + (suspect == 0 ? "" : " For " + suspect + " of them, an attempt never ended."));
    }

    private Finding waiting() throws SQLException {
        return tables.service()
                .query(RETRIES, this::waiting, tables.bound(), tables.bound())
                .getFirst();
    }

    private Finding waiting(ResultSet row) throws SQLException {
        var oldest = SqlTimes.age(row, 2);
        return Finding.note(
                WAITING,
                about(),
                oldest == null
                        ? "no message waits for a retry"
                        : "waiting for a retry: " + tables.count(row.getLong(1)) + ", the first arrived "
                                + Ages.text(oldest) + " ago");
    }
}
