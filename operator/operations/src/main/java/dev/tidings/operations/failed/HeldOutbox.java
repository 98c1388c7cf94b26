package dev.tidings.operations.failed;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.text.OrderKey;
import dev.tidings.operations.Service;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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
        held as (select * from {schema}.outbox where held_until is not null order by lane + 0, held_until, id limit %1$s),
        seen as (select * from (select * from given_up union all select * from held where given_up_at is null) read
                  where {filter})
        """.formatted(Rows.COUNTED);

    private static final String COUNT = SEEN + """
        select count(*) filter (where given_up_at is null), count(given_up_at),
               greatest((select count(*) from given_up), (select count(*) from held))
          from seen""";

    /** If the row of the position is gone, its kind is unknown. The page then repeats rows rather than skip some. */
    private static final String LIST = SEEN + """
        select lane, id, created_at, source, message_id, type, subject, exchange, routing_key, reason, attempts,
               nullif(held_until, 'infinity') as held_until, given_up_at
          from seen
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

    /** Whether the relay still tries a row. */
    public enum State {
        HELD,
        GIVEN_UP
    }

    /** Conditions; null is none. Ages count from the time at which a row was stored. */
    public record Filter(
            @Nullable String type,
            @Nullable String reason,
            @Nullable State state,
            @Nullable Duration olderThan,
            @Nullable Duration youngerThan) {}

    private record Counts(long held, long givenUp, long read) {}

    public static HeldOutbox of(Service service, Filter filter, @Nullable OutboxKey after, int limit)
            throws SQLException {
        var from = after == null ? new OutboxKey(-1, 0) : after;
        var condition = new Condition(filter);
        var arguments = new ArrayList<>(List.of(condition.after()));
        arguments.addAll(List.of(from.lane(), from.number(), from.lane(), from.number(), limit + 1));
        var found = service.query(condition.in(LIST), HeldOutbox::held, arguments.toArray());
        var counts = service.query(
                        condition.in(COUNT),
                        row -> new Counts(row.getLong(1), row.getLong(2), row.getLong(3)),
                        condition.after())
                .getFirst();
        return new HeldOutbox(
                found.stream().limit(limit).toList(),
                counts.held(),
                counts.givenUp(),
                found.size() > limit ? found.get(limit - 1).key() : null,
                counts.read() < Rows.COUNTED);
    }

    private static Held held(ResultSet row) throws SQLException {
        return new Held(
                new OutboxKey(row.getInt("lane"), row.getLong("id")),
                row.getString("source"),
                row.getString("message_id"),
                row.getString("type"),
                OrderKey.realSubject(row.getString("subject")),
                row.getString("exchange"),
                row.getString("routing_key"),
                row.getString("reason"),
                row.getInt("attempts"),
                requireNonNull(SqlTimes.instant(row, "created_at")),
                SqlTimes.instant(row, "held_until"),
                SqlTimes.instant(row, "given_up_at"));
    }
}
