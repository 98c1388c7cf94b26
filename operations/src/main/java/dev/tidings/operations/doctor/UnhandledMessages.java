package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.text.Ages;
import dev.tidings.operations.text.Tool;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Check that every message took effect or will be retried soon. */
final class UnhandledMessages implements Check {

    private static final String WAITING = "retries-waiting";

    /** The exception that refuses an id from before the retention. */
    private static final String FORGOTTEN = ".retention.ForgottenException";

    private static final String DEAD = """
        select queue, type, reason, exception, count(*)
          from (select queue, type, reason, exception from {schema}.unhandled where state = 'DEAD' order by id desc limit ?) u
         group by queue, type, reason, exception order by count(*) desc, queue, type, reason, exception""";

    /** The orders are those of the indexes unhandled_failed and unhandled_behind. */
    private static final String RETRIES = """
        select count(*), (extract(epoch from clock_timestamp() - min(came_at)) * 1000)::bigint
          from ((select came_at from {schema}.unhandled where state = 'RETRY' order by queue, last_failure, id limit ?)
                union all
                (select came_at from {schema}.unhandled where state = 'BEHIND' order by queue, subject, id limit ?)) u""";

    private final Tables tables;

    private record Group(
            String queue,
            @Nullable String type,
            String reason,
            @Nullable String exception,
            long count) {}

    UnhandledMessages(Tables tables) {
        this.tables = tables;
    }

    @Override
    public String about() {
        return "messages of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        var groups = tables.service().query(DEAD, UnhandledMessages::group, tables.bound());
        long all = groups.stream().mapToLong(Group::count).sum();
        var findings = new ArrayList<Finding>();
        for (var group : groups) findings.add(dead(group, all));
        var stuck = tables.troubles(TroubleKind.RETRIES_STUCK);
        findings.add(stuck.isEmpty() ? waiting() : stuck(stuck));
        return findings;
    }

    private static Group group(ResultSet row) throws SQLException {
        return new Group(row.getString(1), row.getString(2), row.getString(3), row.getString(4), row.getLong(5));
    }

    private Finding dead(Group group, long all) {
        var exception = group.exception() == null ? "" : " " + group.exception();
        return Finding.of(
                        TroubleKind.DEAD_LETTERS,
                        group.queue(),
                        "queue " + group.queue(),
                        "dead letters" + (group.type() == null ? "" : " of " + group.type()) + ": "
                                + tables.count(group.count(), all) + ", because: " + group.reason() + exception,
                        remedy(group))
                .where("type", group.type())
                .where("reason", group.reason())
                .where("exception", group.exception());
    }

    private String remedy(Group group) {
        var options = " --schema " + tables.schema() + " --queue " + group.queue();
        var exception = group.exception();
        if (exception != null && exception.endsWith(FORGOTTEN))
            return "A replay does not help: the retention has deleted the records that detect their duplicates. "
                    + Tool.COMMAND + " dlq list" + options + " says what to do for each. Then run dlq discard.";
        return "Fix the cause, then run " + Tool.COMMAND + " dlq replay" + options
                + ". To give them up, run dlq discard instead. dlq list lists them.";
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
                        + " lists the messages.");
    }

    private Finding waiting() throws SQLException {
        return tables.service()
                .query(RETRIES, this::waiting, tables.bound(), tables.bound())
                .getFirst();
    }

    private Finding waiting(ResultSet row) throws SQLException {
        var oldest = Tables.age(row, 2);
        return Finding.note(
                WAITING,
                about(),
                oldest == null
                        ? "no message waits for a retry"
                        : "waiting for a retry: " + tables.count(row.getLong(1)) + ", the first arrived "
                                + Ages.text(oldest) + " ago");
    }
}
