package dev.tidings.postgres;

import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;

/** An old snapshot with a transaction id, and deleted rows of the outbox that it keeps. */
final class DeadRows implements AutoCloseable {

    private final Connection old;

    DeadRows(World world, int inEachLane) throws SQLException {
        old = world.dataSource().getConnection();
        old.setAutoCommit(false);
        try (var statement = old.createStatement()) {
            statement.execute("select pg_current_xact_id()");
        }
        add(world, inEachLane);
    }

    /** Returns when the server's statistics show the rows. */
    static void add(World world, int inEachLane) throws SQLException {
        world.execute(insert(inEachLane) + "; delete from {schema}.outbox; select pg_stat_force_next_flush()");
        await().until(() ->
                world.count("select pg_stat_get_dead_tuples('{schema}.outbox'::regclass)") >= 64L * inEachLane);
    }

    /** Returns a statement that adds events without subscribers. */
    static String insert(int inEachLane) {
        return """
            insert into {schema}.outbox
                   (lane, id, must_route, exchange, routing_key, message_id, source, type, time, content_type, correlation_id, body)
            select i %% 64, nextval(('{schema}.outbox_id_' || i %% 64)::regclass), false, 'thing.events', 'nobody', 'm' || i,
                   'urn:tidings:test', 'nobody', now(), 'text/plain', 'c', ''
              from generate_series(1, 64 * %d) i""".formatted(inEachLane);
    }

    @Override
    public void close() throws SQLException {
        if (old.isClosed()) return;
        try (old) {
            old.rollback();
        }
    }
}
