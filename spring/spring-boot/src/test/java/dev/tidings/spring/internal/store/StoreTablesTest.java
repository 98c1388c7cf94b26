package dev.tidings.spring.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Transaction;
import dev.tidings.fixtures.Checkout;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.util.List;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;

/** How the store gets its tables, and the errors without them. */
@Tag("release-large")
class StoreTablesTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @BeforeEach
    void clear() {
        database.run("drop schema if exists tidings cascade");
        database.run("drop schema if exists fleet_tidings cascade");
    }

    @Test
    void startup_creates_the_tables_once() {
        for (int start = 0; start < 2; start++)
            application()
                    .withPropertyValues("tidings.store.schema=fleet_tidings")
                    .run(context -> {
                        assertThat(context).hasNotFailed();
                        assertThat(tables("fleet_tidings")).contains("outbox", "inbox", FlywayMigration.HISTORY);
                    });
        assertThat(tables("tidings")).isEmpty();
    }

    @Test
    void a_schema_with_other_tables_is_accepted() {
        database.run("create schema fleet_tidings");
        database.run("create table fleet_tidings.ship (name text)");
        application()
                .withPropertyValues("tidings.store.schema=fleet_tidings")
                .run(context -> assertThat(tables("fleet_tidings")).contains("outbox", "inbox", "ship"));
    }

    @Test
    void missing_tables_fail_startup_without_migration() {
        application()
                .withPropertyValues("tidings.store.migrate=false")
                .run(context -> assertThat(failureOf(context))
                        .contains("no tables of Tidings", "tidings schema", "set tidings.store.migrate to true"));
    }

    @Test
    void another_database_is_refused_with_a_remedy_for_ordered_subscriptions() {
        var h2 = answering(DataSource.class, answering(Connection.class, answering(DatabaseMetaData.class, "H2")));
        var tables = new StoreTables(h2, "tidings", null, false);

        assertThatThrownBy(() -> tables.open(source -> PostgresStore.of(source, "tidings"), () -> {}))
                .hasMessageContainingAll("leads to H2", "Ordered subscriptions", "data to PostgreSQL");
    }

    private static <T> T answering(Class<T> type, Object answer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> answer));
    }

    @Test
    void tables_created_by_hand_are_used() {
        database.run(Migrations.script("tidings"));
        application()
                .withPropertyValues("tidings.store.migrate=false")
                .withBean(Logging.class)
                .run(context -> {
                    harbour.publish(ShipSighted.called("Argo"));

                    await().until(() -> harbour.entries().equals(List.of("Argo")));
                });
    }

    @Test
    void tables_created_by_hand_are_migrated() {
        var all = Migrations.script("tidings");
        for (var byHand : List.of(all, all.substring(0, all.indexOf("\n-- V4")) + "\ncommit;\n")) {
            clear();
            database.run(byHand);
            for (int start = 0; start < 2; start++)
                application().run(context -> assertThat(context).hasNotFailed());
            assertThat(database.count("select tidings.store_last_migration()")).isEqualTo(Migrations.latest());
        }
    }

    /** Flyway would create its history table, which a role without that right cannot do. */
    @Test
    void tables_that_are_up_to_date_need_no_migration() {
        database.run(Migrations.script("tidings"));
        application().run(context -> {
            assertThat(context).hasNotFailed();
            assertThat(tables("tidings")).contains("outbox").doesNotContain(FlywayMigration.HISTORY);
        });
    }

    @Test
    @Tag("sample")
    void dropped_tables_are_reported_as_dropped() {
        application().run(context -> assertThat(context).hasNotFailed());
        database.run("drop table tidings.scheduled cascade");
        application()
                .run(context -> assertThat(failureOf(context))
                        .contains("lacks the tables scheduled", "Restore them")
                        .doesNotContain("another database"));

        database.run("drop table "
                + StoreInspection.tables().stream()
                        .filter(table -> !table.equals("scheduled"))
                        .map(table -> "tidings." + table)
                        .collect(Collectors.joining(", "))
                + " cascade");
        for (var migrate : List.of("true", "false"))
            application()
                    .withPropertyValues("tidings.store.migrate=" + migrate)
                    .run(context -> assertThat(failureOf(context))
                            .contains("no tables of Tidings", "somebody has dropped them", "drop the schema")
                            .doesNotContain("another database", "set tidings.store.migrate", "tidings schema"));
    }

    @Test
    void without_migration_startup_waits_for_the_database() {
        database.run(Migrations.script("tidings"));
        database.stop();
        application()
                .withPropertyValues("tidings.store.migrate=false")
                .withBean(Logging.class)
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    harbour.publish(ShipSighted.called("Argo"));
                    database.start();

                    await().until(() -> harbour.entries().equals(List.of("Argo")));
                });
    }

    @Test
    void the_relay_works_on_lazy_connections() {
        application().withBean(Logging.class).run(context -> {
            try (Connection lazy = context.getBean(DataSource.class).getConnection()) {
                assertThat(lazy.getClass().getName()).as("a proxy").contains("Proxy");
            }
            harbour.publish(ShipSighted.called("Argo"));
            await().until(() -> harbour.entries().equals(List.of("Argo")));
        });
    }

    @Test
    void the_applications_flyway_user_migrates_these_tables_too() {
        application()
                .withPropertyValues("spring.flyway.user=shop_migrator", "spring.flyway.password=secret")
                .run(context -> assertThat(failureOf(context)).contains("\"shop_migrator\""));
    }

    @Test
    void the_service_role_need_not_own_the_tables() throws Exception {
        database.createRoles("fleet_migrator", "fleet_service");
        database.run(grants());
        application()
                .withPropertyValues(
                        "spring.datasource.username=fleet_service",
                        "spring.datasource.password=hush",
                        "spring.flyway.user=fleet_migrator",
                        "spring.flyway.password=hush")
                .withBean(Logging.class)
                .run(context -> {
                    harbour.publish(ShipSighted.called("Argo"));

                    await().until(() -> harbour.entries().equals(List.of("Argo")));
                    assertThat(database.text("select string_agg(distinct tableowner, ',') from pg_tables"
                                    + " where schemaname = 'tidings'"))
                            .isEqualTo("fleet_migrator");
                });
    }

    /** Returns the script in the page on least privileges. */
    private static String grants() throws IOException {
        var page = Files.readString(Checkout.file("docs", "operations", "least-privileges.md"));
        int begin = page.indexOf("```sql\n") + 7;
        return page.substring(begin, page.indexOf("```", begin)).replace("shop_", "fleet_");
    }

    @Test
    void a_migration_of_another_database_is_reported() {
        database.run("drop database if exists elsewhere");
        database.run("create database elsewhere");
        application()
                .withPropertyValues("spring.flyway.url=" + database.url().replaceFirst("[^/]*$", "elsewhere"))
                .run(context -> assertThat(failureOf(context))
                        .contains("no tables of Tidings", "another database", "spring.flyway.url"));
        assertThat(tables("tidings")).isEmpty();
    }

    @Test
    void a_listen_url_gets_its_own_connection() {
        application()
                .withPropertyValues("tidings.store.listen-url=" + database.url() + "?ApplicationName=listener")
                .run(context -> await().until(() ->
                        database.count("select count(*) from pg_stat_activity where application_name = 'listener'")
                                == 1));
    }

    @Test
    void an_invalid_schema_name_is_refused() {
        application()
                .withPropertyValues("tidings.store.schema=Fleet-1")
                .run(context -> assertThat(failureOf(context)).contains("tidings.store.schema", "lower-case"));
    }

    @Test
    void the_applications_own_store_wins() {
        database.run(Migrations.script("fleet_tidings"));
        application()
                .withBean("own", Store.class, () -> PostgresStore.of(database.another(), "fleet_tidings"))
                .run(context -> {
                    assertThat(context).hasSingleBean(Store.class).hasBean("own");
                    assertThat(tables("tidings")).isEmpty();
                });
    }

    @Test
    void it_can_be_switched_off() {
        application().withPropertyValues("tidings.store.enabled=false").run(context -> {
            assertThat(context).hasNotFailed().doesNotHaveBean(Store.class);
            assertThat(tables("tidings")).isEmpty();
        });
    }

    @Test
    void without_a_database_there_is_none() {
        harbour.application().run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(Store.class));
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 4);
    }

    private static List<String> tables(String schema) {
        return JdbcClient.create(database.another())
                .sql("select tablename from pg_tables where schemaname = ?")
                .param(schema)
                .query((row, number) -> row.getString(1))
                .list();
    }

    private static String failureOf(AssertableApplicationContext context) {
        assertThat(context).hasFailed();
        Throwable failure = context.getStartupFailure();
        while (failure != null && failure.getCause() != null) failure = failure.getCause();
        return String.valueOf(failure);
    }

    static class Logging {

        @Subscribe(queue = "logging.queue")
        void on(ShipSighted sighted, Transaction tx) {
            tx.publish(new LogWritten(sighted.name()));
        }
    }
}
