package dev.tidings.postgres.internal.inbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.KeptMessage;
import dev.tidings.deadletter.LastFailure;
import dev.tidings.deadletter.Retries;
import dev.tidings.deadletter.WaitingMessage;
import dev.tidings.deadletter.WaitingMessage.State;
import dev.tidings.internal.deadletter.UnhandledViews.DeadLetterRow;
import dev.tidings.internal.deadletter.UnhandledViews.FailureRow;
import dev.tidings.internal.deadletter.UnhandledViews.MessageRow;
import dev.tidings.internal.deadletter.UnhandledViews.RetriesStatus;
import dev.tidings.internal.deadletter.UnhandledViews.WaitingRow;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The columns of {@code unhandled} for people, without those that may be large. */
public final class UnhandledColumns {

    public static final String ALL = """
        id, queue, exchange, routing_key, source, message_id, type, subject, correlation_id, state, blocks, due_at,
        attempts, ended, replays, reason, detail, exception, first_failure, last_failure, discarded_at, discard_reason
        """;

    /** An expression on a row of {@code unhandled}, named {@code r}, that says why it has not taken effect. */
    public static final String WHY = """
        case when r.state <> 'BEHIND' then r.reason || ': ' || left(coalesce(r.detail, ''), 1000)
             else (select case when f.state = 'DEAD' then 'dead letter ' || f.id || ' holds it up'
                               when f.id = r.id and r.predecessor_id is not null then 'its predecessor ' || r.predecessor_id || ' is not done yet' end
                     from {schema}.unhandled_first(r.queue, r.subject, r.publisher) f) end""";

    private UnhandledColumns() {}

    static KeptMessage message(ResultSet row) throws SQLException {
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

    static @Nullable LastFailure failure(ResultSet row) throws SQLException {
        var last = SqlTimes.instant(row, "last_failure");
        if (last == null) return null;
        return new FailureRow(
                row.getString("reason"),
                row.getString("detail"),
                row.getString("exception"),
                requireNonNull(SqlTimes.instant(row, "first_failure")),
                last);
    }

    public static DeadLetter letter(ResultSet row) throws SQLException {
        var discardedAt = SqlTimes.instant(row, "discarded_at");
        return new DeadLetterRow(
                row.getLong("id"),
                message(row),
                requireNonNull(failure(row)),
                row.getInt("attempts"),
                row.getInt("replays"),
                row.getBoolean("blocks"),
                discardedAt == null ? null : new DeadLetter.Discard(row.getString("discard_reason"), discardedAt));
    }

    public static WaitingMessage waiting(ResultSet row) throws SQLException {
        boolean begun = row.getInt("attempts") > row.getInt("ended");
        return new WaitingRow(
                row.getLong("id"),
                message(row),
                row.getString("state").equals("BEHIND") ? State.BEHIND : begun ? State.UNDER_WAY : State.RETRY,
                SqlTimes.instant(row, "due_at"),
                row.getInt("attempts"),
                failure(row));
    }

    /** Reads five counts, and the age of the oldest row. */
    public static Retries.Status status(ResultSet row) throws SQLException {
        return new RetriesStatus(
                row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5), SqlTimes.age(row, 6));
    }
}
