package dev.tidings.operations.failed;

import static java.util.Objects.requireNonNull;

import dev.tidings.operations.Service;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of the messages that wait for their time, the next one first.
 *
 * @param count all scheduled messages of the service; stops at 10,000
 * @param next the position of the next page; null at the end
 */
public record ScheduledMessages(
        List<Scheduled> list, long count, @Nullable String next) {

    private static final String LIST = """
        select due_at, seq, source, message_id, type, subject, correlation_id, exchange, routing_key
          from {schema}.scheduled where (due_at, seq) > (?, ?) order by due_at, seq limit ?""";

    private static final String COUNT = "select count(*) from (select from {schema}.scheduled limit ?) some_rows";

    /** @param position the value of {@code after} for the messages that follow this one */
    public record Scheduled(
            String source,
            String id,
            String type,
            @Nullable String subject,
            String correlationId,
            String exchange,
            String routingKey,
            Instant dueAt,
            String position) {}

    /** @throws IllegalArgumentException if {@code after} is not the position of a page */
    public static ScheduledMessages of(Service service, @Nullable String after, int limit) throws SQLException {
        var dueAt = OffsetDateTime.MIN; // the driver sends -infinity
        long seq = 0;
        if (after != null)
            try {
                int gap = after.indexOf('_');
                dueAt = Instant.parse(after.substring(0, Math.max(0, gap))).atOffset(ZoneOffset.UTC);
                seq = Long.parseLong(after.substring(gap + 1));
            } catch (DateTimeException | NumberFormatException e) {
                throw new IllegalArgumentException("after is not the position of a page.", e);
            }
        var found = service.query(LIST, ScheduledMessages::scheduled, dueAt, seq, limit + 1);
        return new ScheduledMessages(
                found.stream().limit(limit).toList(),
                service.query(COUNT, row -> row.getLong(1), Rows.COUNTED).getFirst(),
                found.size() > limit ? found.get(limit - 1).position() : null);
    }

    private static Scheduled scheduled(ResultSet row) throws SQLException {
        var dueAt = requireNonNull(Rows.time(row, "due_at"));
        return new Scheduled(
                row.getString("source"),
                row.getString("message_id"),
                row.getString("type"),
                row.getString("subject"),
                row.getString("correlation_id"),
                row.getString("exchange"),
                row.getString("routing_key"),
                dueAt,
                dueAt + "_" + row.getLong("seq"));
    }
}
