package dev.tidings.postgres.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.ConfigurationException;
import dev.tidings.MissingTablesException;
import dev.tidings.StoreException;
import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Mover;
import dev.tidings.postgres.fixtures.OneSession;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.crash.TidingsTest;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.ds.PGSimpleDataSource;

/** At the start, an unusable store is an error that says what to do. */
@Tag("release-large")
class StoreCheckTest {

    @RegisterExtension
    final World world = new World();

    @Test
    void without_tables_the_start_says_how_to_create_them() throws SQLException {
        world.execute("drop schema {schema} cascade; create schema {schema}");

        assertThatThrownBy(() -> start(world.store()))
                .isInstanceOf(MissingTablesException.class)
                .hasMessageContainingAll("no tables", world.schema(), "tidings schema --schema " + world.schema());
    }

    @Test
    void without_the_schema_the_start_says_the_same() {
        assertThatThrownBy(() -> start(PostgresStore.of(world.dataSource(), "nowhere")))
                .isInstanceOf(MissingTablesException.class)
                .hasMessageContainingAll("no tables", "tidings schema --schema nowhere");
    }

    @Test
    void the_start_names_the_missing_migrations() throws SQLException {
        for (int last = 1; last < MigrationScripts.LATEST; last++) {
            world.execute("drop schema {schema} cascade");
            world.execute(scriptUpTo(last));

            assertThatThrownBy(() -> start(world.store()))
                    .isInstanceOf(MissingTablesException.class)
                    .hasMessageContainingAll(
                            "migration " + last, "needs " + MigrationScripts.LATEST, "--after " + last);

            world.execute(Migrations.script(world.schema(), last));
            assertThatCode(() -> start(world.store())).doesNotThrowAnyException();
        }
    }

    @Test
    @Tag("sample")
    void migrate_brings_older_tables_up_to_date() throws SQLException {
        world.execute("drop schema {schema} cascade");
        world.execute(scriptUpTo(4));

        PostgresStore.of(world.dataSource(), world.schema()).migrate().verify();
    }

    @Test
    void several_instances_may_migrate_at_once() throws Exception {
        world.execute("drop schema {schema} cascade");
        try (var instances = Executors.newFixedThreadPool(3)) {
            Callable<PostgresStore> migrate =
                    () -> PostgresStore.of(world.dataSource(), world.schema()).migrate();
            for (var store : instances.invokeAll(Collections.nCopies(3, migrate)))
                store.get().verify();
        }
    }

    @Test
    void a_table_that_somebody_dropped_is_named() throws SQLException {
        world.execute("drop table {schema}.inbox_consumer");

        assertThatThrownBy(() -> start(world.store()))
                .isInstanceOf(MissingTablesException.class)
                .hasMessageContaining("lacks the tables inbox_consumer");
    }

    @Test
    void tables_of_a_newer_version_are_accepted() throws SQLException {
        world.execute("create or replace function {schema}.store_last_migration() returns int language sql immutable as"
                + " 'select " + (MigrationScripts.LATEST + 1) + "'");

        assertThatCode(() -> start(world.store())).doesNotThrowAnyException();
    }

    @Test
    void the_crash_matrix_says_how_to_create_tables() throws SQLException {
        world.execute("drop schema {schema} cascade; create schema {schema}");

        var matrix = TidingsTest.on(world.dataSource(), pool -> PostgresStore.of(pool, world.schema()));

        assertThatThrownBy(() -> matrix.check(schedule -> {}))
                .isInstanceOf(MissingTablesException.class)
                .hasMessageContaining("tidings schema --schema " + world.schema());
    }

    @Test
    void a_wrong_password_is_not_an_outage() {
        try (var pool = pool(10)) {
            pool.setPassword("wrong");

            assertThatThrownBy(() -> start(PostgresStore.of(pool)))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContainingAll("refuses the login", "password");
        }
    }

    @Test
    void a_missing_database_is_not_an_outage() {
        try (var pool = pool(10)) {
            pool.setJdbcUrl(pool.getJdbcUrl() + "_not");

            assertThatThrownBy(() -> start(PostgresStore.of(pool)))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContainingAll("refuses the login", "does not exist");
        }
    }

    @Test
    void a_pool_of_one_connection_is_refused() {
        try (var pool = pool(1)) {
            pool.setConnectionTimeout(500); // there is no second connection
            var store = PostgresStore.of(pool, world.schema());

            assertThatThrownBy(() -> start(store))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContainingAll(
                            "gave no second connection in time", "two more than the application needs");
            assertThatCode(() -> store.listeningOn(world.dataSource()).verify()).doesNotThrowAnyException();
        }
    }

    @Test
    void the_start_continues_without_an_answering_database() {
        var away = new PGSimpleDataSource();
        away.setServerNames(new String[] {"127.0.0.1"});
        away.setPortNumbers(new int[] {1});

        assertThatThrownBy(() -> PostgresStore.of(away).verify()).isInstanceOf(UnavailableException.class);
        assertThatCode(() -> start(PostgresStore.of(away))).doesNotThrowAnyException();
    }

    @Test
    void another_database_product_is_refused_by_name() throws SQLException {
        try (var session = new OneSession()) {
            session.answer(
                    "getMetaData", () -> OneSession.proxy(DatabaseMetaData.class, (self, method, arguments) -> "H2"));

            assertThatThrownBy(PostgresStore.of(session.pool(), world.schema())::verify)
                    .hasMessageContaining("leads to H2");
        }
    }

    @Test
    void tables_without_a_version_count_as_not_migrated() throws SQLException {
        world.execute("drop function {schema}.store_last_migration, {schema}.store_version");

        assertThatThrownBy(world.store()::verify).isInstanceOf(MissingTablesException.class);
    }

    @Test
    void an_unexpected_failure_of_the_check_keeps_its_cause() throws SQLException {
        world.execute(
                "create or replace function {schema}.store_last_migration() returns int language sql as 'select 1 / 0'");

        assertThatThrownBy(world.store()::verify)
                .isInstanceOf(StoreException.class)
                .cause()
                .hasMessageContaining("division by zero");
    }

    @Test
    void the_script_after_the_latest_migration_creates_no_table() {
        assertThat(Migrations.script(world.schema(), Migrations.latest())).doesNotContain("create table");
    }

    @Test
    void the_start_names_a_schema_without_usage_rights() throws SQLException {
        world.execute("revoke usage on schema {schema} from current_user");

        assertThatThrownBy(world.store()::verify).hasMessageContaining("lacks rights on schema " + world.schema());
    }

    @Test
    void a_renamed_schema_is_refused_because_its_functions_use_the_former_name() throws SQLException {
        world.execute("alter schema {schema} rename to {schema}_renamed");
        try {
            assertThatThrownBy(PostgresStore.of(world.dataSource(), world.schema() + "_renamed")::verify)
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContainingAll("was renamed", "tables in " + world.schema() + ".");
        } finally {
            world.execute("alter schema {schema}_renamed rename to {schema}");
        }
    }

    @Test
    void each_reserved_word_is_refused_as_the_name_of_a_schema() {
        assertThat(world.texts("select word from pg_get_keywords() where catcode in ('R', 'T')"))
                .contains("order")
                .allSatisfy(word -> assertThatThrownBy(() -> PostgresStore.of(world.dataSource(), word))
                        .hasMessageContaining("reserved word"));
    }

    @Test
    void a_copy_of_the_schema_without_its_rows_works() throws SQLException {
        world.execute("truncate {schema}.outbox_lane, {schema}.inbox_horizon");

        try (var mover = new Mover(world.store(), builder -> builder.relay(World.BRISK))) {
            mover.publish(1, 1);
            await().until(() -> mover.heard().contains(1L));
        }
        world.store().inbox().keep(Map.of(), Duration.ofDays(7));

        assertThat(world.count("select count(*) from {schema}.inbox_horizon where isfinite(forgotten_before)"))
                .isOne();
    }

    private static void start(Store store) {
        try (var tidings = Tidings.builder()
                .source("urn:tidings:test")
                .broker(InMemoryBroker.create().connect())
                .format(CloudEventsJson.format())
                .store(store)
                .build()) {
            tidings.start();
        }
    }

    private static HikariDataSource pool(int size) {
        var server = SharedDatabase.server();
        var pool = OwnSchema.pool(server.jdbcUrl(), server.user(), server.password());
        pool.setMaximumPoolSize(size);
        return pool;
    }

    /** Returns the script as it was when this was the last migration. */
    private String scriptUpTo(int last) {
        var script = Migrations.script(world.schema());
        return script.substring(0, script.indexOf("\n-- V" + (last + 1) + "__")) + "\ncommit;\n";
    }
}
