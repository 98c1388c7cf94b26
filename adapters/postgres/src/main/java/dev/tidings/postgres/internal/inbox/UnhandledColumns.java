package dev.tidings.postgres.internal.inbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.deadletter.KeptMessage;
import dev.tidings.deadletter.LastFailure;
import dev.tidings.internal.deadletter.UnhandledViews.FailureRow;
import dev.tidings.internal.deadletter.UnhandledViews.MessageRow;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The columns of {@code unhandled} for people, without those that may be large. */
final class UnhandledColumns {

    static final String ALL = """
        id, queue, exchange, routing_key, source, message_id, type, subject, correlation_id, state, blocks, due_at,
        attempts, ended, replays, reason, detail, exception, first_failure, last_failure, discarded_at, discard_reason
        """;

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
}
