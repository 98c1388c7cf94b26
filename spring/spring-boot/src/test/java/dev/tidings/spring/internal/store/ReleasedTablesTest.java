package dev.tidings.spring.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.FrozenRelease;
import dev.tidings.postgres.Migrations;
import dev.tidings.spring.Database;
import dev.tidings.spring.Harbour;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** The start on the tables that Flyway created for a release. */
@Tag("faults")
class ReleasedTablesTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @ParameterizedTest
    @MethodSource("dev.tidings.fixtures.FrozenRelease#all")
    void startup_upgrades_the_tables_of_a_release(FrozenRelease release) throws IOException {
        restore(release.commit());

        assertStartsWithAllSagas();
    }

    @Test
    void startup_fails_until_the_old_instance_has_stopped() throws IOException {
        restore("18ddc02a");
        database.run("insert into tidings.outbox_relay values ('old', 'infinity')");

        database.under(harbour.application(), 4)
                .withPropertyValues("tidings.owner=urn:tidings:depot")
                .run(context ->
                        assertThat(context).getFailure().hasMessageContaining("Stop all instances of the service"));

        database.run("delete from tidings.outbox_relay");
        assertStartsWithAllSagas();
    }

    @Test
    void startup_continues_after_migrations_by_hand() throws IOException {
        restore("5072611");
        var script = Migrations.script("tidings", 5);
        database.run(script.substring(0, script.indexOf("\n-- V9")) + "commit;");

        assertStartsWithAllSagas();
    }

    @Test
    void startup_upgrades_tables_of_format_1_that_have_no_history() throws IOException {
        restore("5072611");
        database.run("drop table tidings." + FlywayMigration.HISTORY);

        assertStartsWithAllSagas();
    }

    @Test
    void startup_upgrades_format_2_during_a_backup() throws Exception {
        restore("9e1fd961");
        try (var backup = database.another().getConnection();
                var statement = backup.createStatement()) {
            backup.setAutoCommit(false);
            statement.execute("lock table tidings." + FlywayMigration.HISTORY + " in access share mode");

            assertStartsWithAllSagas();
        }
    }

    @Test
    void instances_with_serializable_pools_create_the_tables_at_once() throws Exception {
        database.run("drop schema if exists tidings cascade");
        Callable<Boolean> start = () -> {
            try (var pool = database.pool(2)) {
                pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
                new FlywayMigration().migrate(pool, "tidings");
                return true;
            }
        };

        try (var instances = Executors.newFixedThreadPool(3)) {
            for (var started : instances.invokeAll(List.of(start, start, start)))
                assertThat(started.get()).isTrue();
        }
    }

    private static void restore(String release) throws IOException {
        database.run("drop schema if exists tidings cascade; drop table if exists public.effect");
        new JdbcTemplate(database.another())
                .execute(Files.readString(Checkout.file("compatibility", release, "store.sql")) + "reset all");
    }

    private void assertStartsWithAllSagas() {
        database.under(harbour.application(), 4)
                .withPropertyValues("tidings.owner=urn:tidings:depot")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(database.count("select count(distinct saga) from tidings.saga_step"
                        + " where saga in (select id from tidings.saga where name = 'order')"))
                .isEqualTo(8);
        assertThat(database.count("select tidings.store_last_migration()")).isEqualTo(Migrations.latest());
    }
}
