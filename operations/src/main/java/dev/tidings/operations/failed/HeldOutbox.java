package dev.tidings.operations.failed;

import static java.util.Objects.requireNonNull;

import dev.tidings.operations.Service;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of the outbox's rows that the relay holds back or has given up. Those that wait for a person come first.
 *
 * @param next the position of the next page; null at the end
 * @param isComplete false if list and counts cover only 10,000 rows of a kind
 */
public record HeldOutbox(
        List<Held> list, long held, long givenUp, @Nullable OutboxKey next, boolean isComplete) {

    /** Each part follows its own index. The index of held rows has the given-up ones, too. */
    private static final String SEEN = """
        with given_up as (select * from {schema}.outbox where given_up_at is not null order by given_up_at limit %1$s),
        held as (select * from {schema}.outbox where held_until is not null order by lane + 0, held_until, id limit %1$s)
        """.formatted(Rows.COUNTED);

    private static final String COUNT = SEEN + """
        select count(*) filter (where given_up_at is null), (select count(*) from given_up), count(*) from held""";

    /** If the row of the position is gone, its kind is unknown. The page then repeats rows rather than skip some. */
    private static final String LIST = SEEN + """
        select lane, id, created_at, source, message_id, type, subject, exchange, routing_key, reason, attempts,
               nullif(held_until, 'infinity') as held_until, given_up_at
          from (select * from given_up union all select * from held where given_up_at is null) seen
         where (given_up_at is null, lane, id) > (
                   coalesce((select given_up_at is null from {schema}.outbox where lane = ? and id = ?), false), ?, ?)
         order by given_up_at is null, lane, id limit ?""";

    /** @param nextAttempt null if the row waits for an earlier one, or for a person */
    public record Held(
            OutboxKey key,
            String source,
            String id,
            String type,
            @Nullable String subject,
            String exchange,
            String routingKey,
            @Nullable String reason,
            int attempts,
            Instant createdAt,
            @Nullable Instant nextAttempt,
            @Nullable Instant givenUpAt) {}

    private record Counts(long held, long givenUp, long read) {}

    public static HeldOutbox of(Service service, @Nullable OutboxKey after, int limit) throws SQLException {
        var from = after == null ? new OutboxKey(-1, 0) : after;
        var found = service.query(
                LIST, HeldOutbox::held, from.lane(), from.number(), from.lane(), from.number(), limit + 1);
        var counts = service.query(COUNT, row -> new Counts(row.getLong(1), row.getLong(2), row.getLong(3)))
                .getFirst();
        return new HeldOutbox(
                found.stream().limit(limit).toList(),
                counts.held(),
                counts.givenUp(),
                found.size() > limit ? found.get(limit - 1).key() : null,
                counts.read() < Rows.COUNTED && counts.givenUp() < Rows.COUNTED);
    }

    private static Held held(ResultSet row) throws SQLException {
        return new Held(
                new OutboxKey(row.getInt("lane"), row.getLong("id")),
                row.getString("source"),
                row.getString("message_id"),
                row.getString("type"),
                row.getString("subject"),
                row.getString("exchange"),
                row.getString("routing_key"),
                row.getString("reason"),
                row.getInt("attempts"),
                requireNonNull(Rows.time(row, "created_at")),
                Rows.time(row, "held_until"),
                Rows.time(row, "given_up_at"));
    }
}
