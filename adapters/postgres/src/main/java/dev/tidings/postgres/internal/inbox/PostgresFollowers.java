package dev.tidings.postgres.internal.inbox;

import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.Statements;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The rows of {@code unhandled} that wait for a predecessor, and the instances that may hold one. */
public record PostgresFollowers(Database database, Schema schema, PostgresUnhandled unhandled)
        implements FollowerRecords {

    private static final String WAKE = "select {schema}.unhandled_wake(?, ?)";
    private static final String UNBLOCK = "select {schema}.unhandled_unblock(?, ?)";
    private static final String STOP_WAITING = "select {schema}.unhandled_stop_waiting(?, ?)";

    private static final String BACKLOG = "select {schema}.unhandled_fetched_backlog(?, ?)";
    private static final String END_SHORT_WAITS = "select {schema}.unhandled_end_short_waits(?, ?, ?)";

    private static final String UNREADABLE = """
        select properties ->> 'messageId' from {schema}.unhandled
         where queue = ? and source is null and properties ->> 'messageId' = any(?)""";

    private static final String HOLD = """
        insert into {schema}.queue_holder (queue, instance, since, expires_at)
        select h.queue, ?, now() - h.millis * interval '1 ms', now() + ? * interval '1 ms'
          from unnest(?::text[], ?::bigint[]) h (queue, millis)
            on conflict (queue, instance) do update set since = excluded.since, expires_at = excluded.expires_at""";

    /** A follower that is due or runs has not failed yet. */
    private static final String IS_CROWDED = """
        select (select count(*) from (select from {schema}.unhandled where queue = ? and state = 'BEHIND' limit %1$d) u) = %1$d
               and exists (select from {schema}.unhandled where queue = ? and state = 'RETRY' and last_failure is null)""".formatted(CROWD);

    @Override
    public boolean store(List<Follower> followers) throws SQLException {
        return unhandled.storeFollowers(followers);
    }

    @Override
    public void storeFetched(List<Fetched> messages) throws SQLException {
        unhandled.storeFetched(messages);
    }

    @Override
    public int fetchedBacklog(String queue, int limit) throws SQLException {
        return Statements.rows(database, schema.in(BACKLOG), row -> row.getInt(1), queue, limit)
                .getFirst();
    }

    @Override
    public Set<String> unreadable(String queue, Collection<String> ids) throws SQLException {
        return Set.copyOf(Statements.rows(
                database, schema.in(UNREADABLE), row -> row.getString(1), queue, ids.toArray(String[]::new)));
    }

    @Override
    public void endShortWaits(String queue, Collection<String> publishers, long stamp) throws SQLException {
        Statements.run(database, schema.in(END_SHORT_WAITS), queue, publishers.toArray(String[]::new), stamp);
    }

    @Override
    public boolean wake(String queue, Collection<String> subjects) throws SQLException {
        return Statements.rows(
                        database, schema.in(WAKE), row -> row.getBoolean(1), queue, subjects.toArray(String[]::new))
                .getFirst();
    }

    @Override
    public boolean unblock(Claimed claim) throws SQLException {
        return Statements.rows(database, schema.in(UNBLOCK), row -> row.getBoolean(1), claim.id(), claim.token())
                .getFirst();
    }

    @Override
    public void hold(String instance, Map<String, Duration> held, Duration validity) throws SQLException {
        var sorted = new TreeMap<>(held);
        Statements.run(
                database,
                schema.in(HOLD),
                instance,
                validity.toMillis(),
                sorted.keySet().toArray(String[]::new),
                sorted.values().stream().mapToLong(Duration::toMillis).toArray());
    }

    @Override
    public int stopWaiting(String queue, Duration brokerBehind) throws SQLException {
        return Statements.rows(database, schema.in(STOP_WAITING), row -> row.getInt(1), queue, brokerBehind.toMillis())
                .getFirst();
    }

    @Override
    public boolean isCrowded(String queue) throws SQLException {
        return Statements.rows(database, schema.in(IS_CROWDED), row -> row.getBoolean(1), queue, queue)
                .getFirst();
    }
}
