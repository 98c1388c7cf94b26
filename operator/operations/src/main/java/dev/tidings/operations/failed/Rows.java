package dev.tidings.operations.failed;

import static java.util.Objects.requireNonNull;

import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.KeptMessage;
import dev.tidings.deadletter.LastFailure;
import dev.tidings.deadletter.WaitingMessage;
import dev.tidings.deadletter.WaitingMessage.State;
import dev.tidings.internal.deadletter.UnhandledViews.DeadLetterRow;
import dev.tidings.internal.deadletter.UnhandledViews.FailureRow;
import dev.tidings.internal.deadletter.UnhandledViews.MessageRow;
import dev.tidings.internal.deadletter.UnhandledViews.WaitingRow;
import dev.tidings.operations.Service;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of {@code unhandled} as the store's views, without the columns that may be large. */
final class Rows {

    /** Counts stop here. */
    static final int COUNTED = 10_000;

    static final int MOST_QUEUES = 200;

    static final String COLUMNS = """
        id, queue, exchange, routing_key, source, message_id, type, subject, correlation_id, state, blocks, due_at,
        attempts, ended, replays, reason, detail, exception, first_failure, last_failure, discarded_at, discard_reason
        """;

    /** Steps from queue to queue in the unique index. It reads one entry for each, however many rows they have. */
    private static final String QUEUES = """
        with recursive found (queue) as (
            (select queue from {schema}.unhandled order by queue limit 1)
            union all
            select (select u.queue from {schema}.unhandled u where u.queue > f.queue order by u.queue limit 1)
              from found f where f.queue is not null)
        select queue from found where queue is not null limit ?""";

    private Rows() {}

    /** Returns up to {@link #MOST_QUEUES} queues that have rows in any state. */
    static List<String> queues(Service service) throws SQLException {
        return service.query(QUEUES, row -> row.getString(1), MOST_QUEUES);
    }

    static DeadLetter letter(ResultSet row) throws SQLException {
        var discardedAt = time(row, "discarded_at");
        return new DeadLetterRow(
                row.getLong("id"),
                message(row),
                requireNonNull(failure(row)),
                row.getInt("attempts"),
                row.getInt("replays"),
                row.getBoolean("blocks"),
                discardedAt == null ? null : new DeadLetter.Discard(row.getString("discard_reason"), discardedAt));
    }

    static WaitingMessage waiting(ResultSet row) throws SQLException {
        boolean hasBegun = row.getInt("attempts") > row.getInt("ended");
        return new WaitingRow(
                row.getLong("id"),
                message(row),
                row.getString("state").equals("BEHIND") ? State.BEHIND : hasBegun ? State.UNDER_WAY : State.RETRY,
                time(row, "due_at"),
                row.getInt("attempts"),
                failure(row));
    }

    private static KeptMessage message(ResultSet row) throws SQLException {
        return new MessageRow(
                row.getString("queue"),
                row.getString("exchange"),
                row.getString("routing_key"),
                row.getString("source"),
                row.getString("message_id"),
                row.getString("type"),
                row.getString("subject"),
                row.getString("correlation_id"));
    }

    private static @Nullable LastFailure failure(ResultSet row) throws SQLException {
        var last = time(row, "last_failure");
        if (last == null) return null;
        return new FailureRow(
                row.getString("reason"),
                row.getString("detail"),
                row.getString("exception"),
                requireNonNull(time(row, "first_failure")),
                last);
    }

    static @Nullable Instant time(ResultSet row, String column) throws SQLException {
        var time = row.getObject(column, OffsetDateTime.class);
        return time == null ? null : time.toInstant();
    }
}
