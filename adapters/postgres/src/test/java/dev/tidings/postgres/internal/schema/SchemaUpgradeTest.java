package dev.tidings.postgres.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.StoreException;
import dev.tidings.UnavailableException;
import dev.tidings.fixtures.Checkout;
import dev.tidings.internal.store.KeptProgress;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.postgres.fixtures.SilentLine;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.saga.StoredProgress;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** An upgrade under difficulties. Each test begins with the dump of format 1. */
@Tag("release-versions")
class SchemaUpgradeTest {

    private static final String ROWS = """
        select o::text from {schema}.outbox o union all select i::text from {schema}.inbox i
        union all select u::text from {schema}.unhandled u union all select s::text from {schema}.saga s order by 1""";

    @RegisterExtension
    final World world = new World();

    @BeforeEach
    void restore() throws Exception {
        world.execute("drop schema {schema} cascade");
        world.execute(Files.readString(Checkout.file("compatibility", "5072611", "store.sql"))
                .replaceAll("(?<=[ '])(tidings|public)(?=[.;'])", "{schema}"));
        world.leaveConnections(); // a dump changes the settings of its session
    }

    @Test
    void the_start_on_format_1_names_the_command_that_upgrades() {
        assertThatThrownBy(world.store()::verify).hasMessageContaining("--after 5");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 6, 14})
    void a_script_for_other_tables_names_the_right_one(int after) {
        assertThatThrownBy(() -> world.execute(MigrationScripts.statements(world.schema(), after)))
                .hasMessageContainingAll("is at migration 5", "--after 5");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void a_script_says_that_the_tables_were_dropped(int after) throws Exception {
        world.execute("drop table {schema}.outbox cascade");

        assertThatThrownBy(() -> world.execute(MigrationScripts.statements(world.schema(), after)))
                .hasMessageContaining("Restore them.");
    }

    @Test
    void new_functions_get_the_search_path_of_format_1() throws Exception {
        world.execute("alter function {schema}.outbox_claim set search_path to {schema}, audit");

        world.postgresStore().migrate().verify();

        assertThat(world.texts("select proname from pg_proc where 'search_path={schema}, audit' = any(proconfig)"))
                .contains("outbox_claim", "saga_timers");
    }

    @Test
    void traffic_passes_a_migration_that_waits_for_a_long_transaction() throws Exception {
        CompletableFuture<Void> migration;
        try (var backup = begin("select from {schema}.saga")) {
            migration = CompletableFuture.runAsync(upgrade(Integer.MAX_VALUE)::run);
            await().until(() -> world.count("select count(*) from pg_locks where not granted") > 0);

            world.execute("update {schema}.saga set revision = 99; update {schema}.outbox set reason = 'passed'");

            assertThat(migration).isNotDone();
            backup.commit();
        }
        migration.get();
        world.store().verify();
        assertThat(world.longs("select revision from {schema}.saga")).containsOnly(99L);
    }

    @Test
    void a_migration_that_never_gets_its_lock_names_the_session() throws Exception {
        try (var backup = begin("select from {schema}.saga")) {
            assertThatThrownBy(upgrade(2)::run)
                    .isInstanceOf(StoreException.class)
                    .hasMessageContainingAll(
                            "unchanged after 2 attempts",
                            "pid " + backup.unwrap(PGConnection.class).getBackendPID());
        }
    }

    @Test
    void format_1_stays_while_an_instance_of_its_release_runs() throws Exception {
        world.execute("insert into {schema}.outbox_relay values ('old', 'infinity')");

        assertThatThrownBy(upgrade(2)::run).hasMessageContaining("An instance of release 5072611 still runs");
    }

    @Test
    @Tag("sample")
    void a_killed_migration_changes_nothing_and_can_be_repeated() throws Exception {
        var before = world.texts(ROWS);
        whileItConverts("pg_terminate_backend(pg_backend_pid())");

        assertThatThrownBy(world.postgresStore()::migrate).isInstanceOf(UnavailableException.class);

        assertThat(world.texts(ROWS)).isEqualTo(before);
        world.execute("drop function {schema}.interfere cascade");
        world.postgresStore().migrate().verify();
        assertThat(world.texts(ROWS)).hasSameSizeAs(before);
    }

    @Test
    void a_migration_whose_client_has_died_releases_its_locks() throws Exception {
        var endless = "select count(*) from pg_stat_activity where wait_event = 'PgSleep'";
        whileItConverts("pg_sleep(3600)");
        var client = world.pool(settings -> {});
        Thread.ofVirtual().start(new FutureTask<>(PostgresStore.of(client, world.schema())::migrate));
        await().until(() -> world.count(endless) == 1);

        client.close(); // drops its sockets

        await().until(() -> world.count(endless) == 0);
        assertThat(world.count("select count(*) from {schema}.saga")).isEqualTo(8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("release-large")
    void another_instance_migrates_if_the_first_goes_silent_in_its_turn(boolean hasTables) throws Exception {
        if (!hasTables) world.execute("drop schema {schema} cascade");
        var server = SharedDatabase.server();
        try (var line = new SilentLine(server.port())) {
            var url = server.jdbcUrl().replace(":" + server.port() + "/", ":" + line.port() + "/");
            var first = PostgresStore.of(world.pool(settings -> settings.setJdbcUrl(url)), world.schema());
            line.silenceAt(hasTables ? "this script begins after" : "-- V2__");
            Thread.ofVirtual().start(new FutureTask<>(first::migrate));
            await().until(line::hasSilenced);

            var second = CompletableFuture.supplyAsync(world.postgresStore()::migrate);

            await().atMost(Duration.ofMinutes(5)).until(second::isDone);
            second.get().verify();
        }
    }

    @Test
    @Tag("release-large")
    void another_instance_creates_the_tables_if_the_printed_script_stops_in_its_turn() throws Exception {
        world.execute("drop schema {schema} cascade");
        var script = Migrations.script(world.schema());
        try (var frozen = world.pool(settings -> {}).getConnection();
                var statement = frozen.createStatement()) {
            statement.execute(script.substring(0, script.indexOf("-- V2__")));

            var second = CompletableFuture.supplyAsync(world.postgresStore()::migrate);

            await().atMost(Duration.ofMinutes(5)).until(second::isDone);
            second.get().verify();
        }
    }

    @Test
    void the_server_probes_the_host_of_a_client_while_it_migrates() throws Exception {
        whileItConverts("1 / (current_setting('tcp_keepalives_idle') = '10')::int");

        world.postgresStore().migrate().verify();
    }

    @Test
    @Tag("sample")
    void a_failure_of_a_later_migration_undoes_the_conversion() throws Exception {
        var before = world.texts(ROWS);
        world.execute("create table {schema}.personal_key ()");

        assertThatThrownBy(world.postgresStore()::migrate).hasMessageContainingAll("unchanged", "personal_key");

        assertThat(world.texts(ROWS)).isEqualTo(before);
    }

    @Test
    void the_timeouts_of_requests_do_not_apply_to_a_migration() throws Exception {
        whileItConverts(
                "1 / (current_setting('statement_timeout') || current_setting('transaction_timeout') = '1h0')::int");

        try (var pool = SharedDatabase.pool()) {
            pool.setConnectionInitSql("set statement_timeout to '2min'; set transaction_timeout to '2min'");
            PostgresStore.of(pool, world.schema()).migrate().verify();
        }
    }

    @Test
    @Tag("sample")
    void the_conversion_keeps_grants_and_protects_the_functions_of_the_owner() throws Exception {
        world.execute("grant select on {schema}.saga to pg_monitor");

        world.postgresStore().migrate();

        assertThat(world.texts("""
                select has_table_privilege('pg_monitor', '{schema}.saga', 'select')::text union all
                select has_function_privilege('pg_monitor', '{schema}.inbox_drop_day(text, int)', 'execute')::text""")).containsExactly("true", "false");
    }

    @ParameterizedTest
    @CsvSource({"DEPARTURE,DEPARTURE", "REPLY,REPLY", "TIMEOUT,REMINDER", "NEXT_ATTEMPT,NEXT_ATTEMPT"})
    @Tag("sample")
    void each_part_of_a_sagas_progress_is_converted(String waitedFor, String waitsFor) throws Exception {
        world.execute("""
            update {schema}.saga set progress = 'true 1000000000000000001 ''a+%2B%00%C3%BC ''
            goods DONE 1 0 0 false true false 5 - -
            money COMPENSATING 3 2 1 true false true 1999999999 WAIT 2000000000'""".replace("WAIT", waitedFor));

        world.postgresStore().migrate();

        var goods = new KeptProgress.Step("goods", "DONE", 1, 0, 0, false, true, false, null, null, null, false);
        var sent = Instant.ofEpochSecond(1, 999_999_999);
        var money = new KeptProgress.Step(
                "money", "COMPENSATING", 3, 2, 1, true, false, false, sent, waitsFor, sent.plusNanos(1), true);
        assertThat(StoredProgress.read(world.text("select progress::text from {schema}.saga")))
                .isEqualTo(new KeptProgress(
                        true, Instant.ofEpochSecond(1_000_000_000, 1), "a +\uFFFDü", "", List.of(goods, money)));
    }

    private SchemaUpgrade upgrade(int attempts) {
        return new SchemaUpgrade(
                new Database(world.dataSource()), new Schema(world.schema()), attempts, Duration.ofMillis(10));
    }

    /** Evaluates an expression in the migration's session, when it has changed the outbox and a part of the inbox. */
    private void whileItConverts(String expression) throws SQLException {
        world.execute("""
            create function {schema}.interfere() returns trigger language plpgsql as $$ begin perform %s; return null; end $$;
            create trigger interfere after delete on {schema}.inbox_rest execute function {schema}.interfere()""".formatted(expression));
    }

    private Connection begin(String sql) throws SQLException {
        var connection = world.dataSource().getConnection();
        connection.setAutoCommit(false);
        try (var statement = connection.createStatement()) {
            statement.execute(sql.replace("{schema}", world.schema()));
        }
        return connection;
    }
}
