package dev.tidings.operations.failed;

import static java.util.Objects.requireNonNull;

import dev.tidings.operations.Service;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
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

    public record Scheduled(
            String source,
            String id,
            String type,
            @Nullable String subject,
            String correlationId,
            String exchange,
            String routingKey,
            Instant dueAt,
            Position position) {}

    /** A place in the order of scheduled messages, written as {@code 2026-01-31T12:00:00Z_7}. */
    public record Position(Instant dueAt, long seq) {

        private static final Instant EARLIEST = Instant.parse("-4712-01-01T00:00:00Z");
        private static final Instant LATEST = Instant.parse("+294276-12-31T00:00:00Z");

        /** @throws IllegalArgumentException if the text is no position */
        public static Position parse(String text) {
            try {
                int gap = text.indexOf('_');
                var dueAt = Instant.parse(text.substring(0, Math.max(0, gap)));
                if (dueAt.isAfter(LATEST) || dueAt.isBefore(EARLIEST))
                    throw new DateTimeException("beyond the database's range");
                return new Position(dueAt, Long.parseLong(text.substring(gap + 1)));
            } catch (DateTimeException | NumberFormatException e) {
                throw new IllegalArgumentException(
                        "A position among scheduled messages is the value of next in a page.", e);
            }
        }

        @Override
        public String toString() {
            return dueAt + "_" + seq;
        }
    }

    public static ScheduledMessages of(Service service, @Nullable Position after, int limit) throws SQLException {
        // The driver sends the earliest time as -infinity.
        var dueAt = after == null ? OffsetDateTime.MIN : after.dueAt().atOffset(ZoneOffset.UTC);
        var found =
                service.query(LIST, ScheduledMessages::scheduled, dueAt, after == null ? 0 : after.seq(), limit + 1);
        return new ScheduledMessages(
                found.stream().limit(limit).toList(),
                service.query(COUNT, row -> row.getLong(1), Rows.COUNTED).getFirst(),
                found.size() > limit ? found.get(limit - 1).position().toString() : null);
    }

    private static Scheduled scheduled(ResultSet row) throws SQLException {
        var dueAt = requireNonNull(SqlTimes.instant(row, "due_at"));
        return new Scheduled(
                row.getString("source"),
                row.getString("message_id"),
                row.getString("type"),
                row.getString("subject"),
                row.getString("correlation_id"),
                row.getString("exchange"),
                row.getString("routing_key"),
                dueAt,
                new Position(dueAt, row.getLong("seq")));
    }
}
