package dev.tidings.postgres.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.StoreException;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.postgres.internal.outbox.PostgresOutboxRecords;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Migration 33 on the tables of preview 6. {@code RehearsalTest} shows the same with processes of that release. */
class OneStopTest {

    private static final String THE_STOP = "-- V33__";
    private static final String ADVICE = "Stop all instances of the service, and then migrate again";
    private static final String RELAY = "insert into {schema}.outbox_relay values ('old', now() + interval '1 hour')";

    @RegisterExtension
    final World world = new World();

    @BeforeEach
    void createTheTablesOfPreview6() throws SQLException {
        var script = MigrationScripts.statements(world.schema(), 0);
        world.execute("drop schema {schema} cascade");
        inOneTransaction(script.substring(0, script.indexOf(THE_STOP)));
    }

    @Test
    void each_sign_of_a_running_instance_stops_the_migration_and_no_other_does() throws SQLException {
        var signs = Map.of(
                "outbox_relay values ('old', now() + interval '1 hour')",
                "outbox_relay set expires_at = now()",
                "service_declaration values ('old', 'urn:shop', 'rabbitmq', '{}', '{}', '{}', false, now() + interval '1 hour')",
                "service_declaration set seen_at = now() - interval '25 seconds', instance = 'killed'",
                "service_instance values ('old', 'urn:shop', null, null, null, '{}', 1, false, now(), now() + interval '1 hour')",
                "service_instance set is_stopped = true");
        for (var sign : signs.entrySet()) {
            world.execute("insert into {schema}." + sign.getKey());

            assertThatThrownBy(world.postgresStore()::migrate)
                    .isInstanceOf(StoreException.class)
                    .hasMessageContainingAll("unchanged", ADVICE, "Instances: old");
            assertThatThrownBy(() -> inOneTransaction(MigrationScripts.statements(world.schema(), 32)))
                    .hasMessageContaining(ADVICE);
            assertThat(version()).isEqualTo(32);

            world.execute("update {schema}." + sign.getValue());
        }
        // The declaration of a killed instance ends before its report does.
        world.execute(
                "insert into {schema}.service_instance values ('killed', 'urn:shop', null, null, null, '{}', 1, false)");

        world.postgresStore().migrate().verify();

        assertThat(version()).isEqualTo(Migrations.latest());
    }

    @Test
    void an_instance_that_appears_while_the_migration_waits_for_its_locks_stops_it() throws Exception {
        var script = MigrationScripts.statements(world.schema(), 0);
        var migration = new FutureTask<>(() -> {
            inOneTransaction(
                    "set local search_path to " + world.schema() + ";\n" + script.substring(script.indexOf(THE_STOP)));
            return true;
        });
        try (var old = world.dataSource().getConnection();
                var statement = old.createStatement()) {
            old.setAutoCommit(false);
            statement.execute(RELAY.replace("{schema}", world.schema()));
            Thread.ofVirtual().start(migration);
            await().until(() -> world.count(
                            "select count(*) from pg_locks where not granted and relation = '{schema}.outbox_relay'::regclass")
                    > 0);
            old.commit();
        }

        assertThatThrownBy(migration::get).hasMessageContaining(ADVICE);
    }

    @Test
    void an_instance_that_comes_back_can_neither_start_nor_publish_nor_relay_nor_use_the_context_of_a_saga() {
        world.postgresStore().migrate();

        assertThatThrownBy(() -> world.execute("select {schema}.store_version()"))
                .hasMessageContaining("belong to a newer release");
        for (var ofOldRelease : List.of(
                "insert into {schema}.outbox_relay (owner, expires_at) values ('preview 3', now())",
                "insert into {schema}.outbox_relay (owner, expires_at, shares) values ('preview 4', now(), true)",
                "select content_type from {schema}.outbox",
                "select content_type from {schema}.scheduled",
                "select content_type from {schema}.archive",
                "select content_type from {schema}.outbox_claim_new('', '{}', '{}', '{}', '{}', '{}', '{}', '{}', 1, 1)",
                "select {schema}.lock_participation('', 'tidings context')"))
            assertThatThrownBy(() -> world.execute(ofOldRelease), "%s", ofOldRelease)
                    .hasMessageMatching("(?s).*(does not exist|violates not-null).*");
    }

    @Test
    void headers_move_from_the_content_type_to_their_column() throws SQLException {
        var own = Map.of(
                "outbox", "id, must_route) select %s, n, false",
                "scheduled", "must_route, due_at) select %s, false, now()",
                "archive", "id, must_route, created_at, is_promised) select %s, n, false, now(), true");
        var packed = "text/plain; charset=utf-8; tidings-headers={\"a\":\"\\u0000 é\",\"b\":\"; tidings-headers= \"}";
        for (var table : own.entrySet())
            world.execute("insert into {schema}." + table.getKey()
                    + " (lane, exchange, routing_key, message_id, source, type, time, content_type, correlation_id, body, "
                    + table.getValue().formatted("0, 'e', 'k', n, 'urn:shop', 't', now(), c, 'c', ''")
                    + " from (values (1, rpad('" + packed + "', 256)), (2, 'application/json')) v (n, c)");

        world.postgresStore().migrate();

        for (var table : own.keySet())
            try (var connection = world.dataSource().getConnection();
                    var statement = connection.createStatement();
                    var rows = statement.executeQuery(
                            "select * from " + world.schema() + "." + table + " order by message_id")) {
                rows.next();
                var moved = PostgresOutboxRecords.messageIn(rows).properties();
                assertThat(moved.contentType()).isEqualTo("text/plain; charset=utf-8");
                assertThat(moved.headers()).isEqualTo(Map.of("a", "\0 é", "b", "; tidings-headers= "));
                rows.next();
                var plain = PostgresOutboxRecords.messageIn(rows).properties();
                assertThat(plain.contentType()).isEqualTo("application/json");
                assertThat(plain.headers()).isEmpty();
            }
    }

    @Test
    void the_context_of_a_saga_moves_from_the_answers_to_its_row() throws SQLException {
        var id = UUID.randomUUID();
        world.execute("""
            insert into {schema}.saga (id, name, version, key, status, state, progress, correlation_id)
            values ('ID', 'order', 1, 'k', 'RUNNING', '{}', '{}', 'c');
            insert into {schema}.saga_participation (saga, step, done_type, done)
            values ('ID', 'tidings context', 'tidings.context', '"region=eu&tenant=a%22b"'),
                   ('ID', 'reserve', 'stock.done', '{}')""".replace("ID", id.toString()));

        world.postgresStore().migrate();

        try (var connection = world.dataSource().getConnection()) {
            assertThat(world.store().sagaStore().context(connection, id)).isEqualTo("region=eu&tenant=a%22b");
        }
        assertThat(world.text("select tenant from {schema}.saga")).isEqualTo("a\"b");
        assertThat(world.texts("select step from {schema}.saga_participation")).containsExactly("reserve");
    }

    @Test
    void an_announcement_of_preview_2_becomes_that_of_a_version_which_has_stopped() throws SQLException {
        world.execute("""
            insert into {schema}.announcement
            values ('urn:shop', 'q', 't', '1', '', now()), ('urn:shop id', 'q', 't', '2', '', now())""");

        world.postgresStore().migrate();

        assertThat(world.texts("select application from {schema}.announcement order by version"))
                .containsExactly("urn:shop preview-2", "urn:shop id");
    }

    private void inOneTransaction(String sql) throws SQLException {
        try (var connection = world.dataSource().getConnection();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(sql);
            connection.commit();
        }
    }

    private int version() {
        return StoreInspection.of(world.dataSource(), world.schema()).version();
    }
}
