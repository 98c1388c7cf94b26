package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresBroker;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The number for an autoscaler, with a row in each place where work can wait. No test commits. */
@ExtendWith(Parts.Extension.class)
class WorkDueTest {

    private static final String RETRY = """
        insert into unhandled (queue, state, subject, blocks, due_at, attempts, ended, exchange, routing_key, properties, body)
        values ('tower', %s, 'bells', 'rung', '{}', '')""";

    private static final String OUTBOX = """
        insert into outbox (id, held_until, given_up_at, lane, must_route, exchange, routing_key, message_id, source, type,
                            time, media_type, correlation_id, body)
        values (%s, 0, false, 'bells', 'rung', 'm', 'urn:a', 'rung', now(), 'text/plain', 'c', '')""";

    private static Connection connection;

    @BeforeAll
    static void createTables(Parts parts) throws SQLException {
        parts.execute("create database work_due");
        var database = parts.database();
        connection = DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + database.port() + "/work_due", database.user(), database.password());
        run(Migrations.script("tidings"));
        run(PostgresBroker.script("tidings_broker"));
        run("set search_path to tidings");
        connection.setAutoCommit(false);
    }

    @AfterEach
    void forget() throws SQLException {
        connection.rollback();
    }

    @AfterAll
    static void close() throws SQLException {
        connection.close();
    }

    @Test
    void a_retry_counts_when_it_is_due_or_runs_unless_it_waits_for_a_person() throws SQLException {
        assertAdds(0, RETRY.formatted("'RETRY', 'a', false, now() + interval '1 hour', 1, 1"));
        assertAdds(1, RETRY.formatted("'RETRY', 'b', false, now(), 1, 1"));
        assertAdds(1, RETRY.formatted("'RETRY', 'c', false, now() + interval '1 minute', 2, 1"));
        assertAdds(0, RETRY.formatted("'DEAD', 'd', true, null, 1, 1"));
        assertAdds(0, RETRY.formatted("'BEHIND', 'd', true, null, 0, 0"));
        assertAdds(0, RETRY.formatted("'RETRY', 'd', true, now(), 0, 0"));
        assertAdds(-2, "insert into subscription_pause values ('tower', 'rust')");
    }

    @Test
    void an_unsent_message_counts_when_the_relay_would_try_it() throws SQLException {
        assertAdds(1, OUTBOX.formatted("1, null, null"));
        assertAdds(1, OUTBOX.formatted("2, now(), null"));
        assertAdds(0, OUTBOX.formatted("3, 'infinity', null"));
        assertAdds(0, OUTBOX.formatted("4, 'infinity', now()"));
    }

    @Test
    void scheduled_messages_ticks_and_timers_of_sagas_count_from_their_time() throws SQLException {
        assertAdds(0, """
            insert into scheduled (source, message_id, due_at, lane, must_route, exchange, routing_key, type, time,
                                   media_type, correlation_id, body)
            values ('urn:a', 'm', 'infinity', 0, false, 'bells', 'rung', 'rung', now(), 'text/plain', 'c', '');
            insert into recurrence values ('urn:a', 'noon', now(), 'infinity');
            insert into saga (id, name, version, key, status, state, progress, due_at, correlation_id)
            values (gen_random_uuid(), 'casting', 1, 'k', 'RUNNING', '{}', '{}', 'infinity', 'c')""");
        assertAdds(1, "update scheduled set due_at = now()");
        assertAdds(1, "update recurrence set next_tick = now()");
        assertAdds(1, "update saga set due_at = now()");
    }

    @Test
    void events_count_for_each_projection_that_has_not_reached_them() throws SQLException {
        assertAdds(0, """
            insert into event values (1, 'bell', 'a', 1, 'e', 'urn:a', 'rung', 's', now(), 'c', null, '{}')""");
        assertAdds(2, """
            insert into event_projection (name, shard, shards, family, is_live, views, tables)
            values ('chimes', 0, 1, 'chimes', true, '{}', '{}'), ('chimes-2', 0, 1, 'chimes', false, '{}', '{}')""");
        assertAdds(-1, "update event_projection set is_retired = not is_live");
        assertAdds(-1, "update event_projection set position = 1 where is_live");
        assertAdds(0, "insert into event_parked values ('chimes', 0, 'bell', 'a', 1, 'cracked', false)");
        assertAdds(1, "update event_parked set is_wanted = true");
    }

    @Test
    void of_the_queues_in_postgresql_only_its_own_count() throws SQLException {
        useQueuesInPostgresql();

        assertAdds(1, "select tidings_broker.publish(null, '{bells}', '{rung}', array['{}'], '{a}')");
        assertThat(number("work_due(null)")).isZero();
        assertAdds(-1, "insert into subscription_pause values ('tower', 'rust')");
    }

    @Test
    void queues_in_another_place_are_an_error_and_not_a_zero() throws SQLException {
        useQueuesInPostgresql();

        assertThatThrownBy(() -> number("work_due('elsewhere')")).hasMessageContaining("not in the schema elsewhere");
    }

    @Test
    void queues_that_the_service_has_left_are_an_error_and_not_a_zero() throws SQLException {
        useQueuesInPostgresql();
        run("insert into service_broker_note values ('location', 'postgresql 1/2/tidings_broker')");

        assertThatThrownBy(() -> number("work_due()")).hasMessageContaining("not in the schema tidings_broker");
    }

    private static void useQueuesInPostgresql() throws SQLException {
        run("""
            select tidings_broker.declare_topology('{bells}', '{tower,neighbour}', '{}', '{bells,bells}',
                '{tower,neighbour}', '{rung,rung}', '{null,null}');
            insert into service_queue values ('urn:a', 'tower', null, true);
            insert into service_revision (transport) values ('postgresql')
                on conflict (singleton) do update set transport = excluded.transport""");
    }

    private static void assertAdds(long expected, String change) throws SQLException {
        long before = number("work_due()");
        run(change);
        assertThat(number("work_due()") - before).as(change).isEqualTo(expected);
    }

    private static long number(String expression) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("select " + expression)) {
            row.next();
            return row.getLong(1);
        }
    }

    private static void run(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
