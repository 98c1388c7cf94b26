package dev.tidings.spring.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** How the store gets its tables in an application without Flyway. */
@Tag("release-large")
class WithoutFlywayTest {

    private static final int FORMAT_2 = 14;

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @BeforeAll
    static void createRole() throws Exception {
        database.createRoles("deckhand");
    }

    @BeforeEach
    void clear() {
        database.run("drop schema if exists tidings cascade");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, FORMAT_2})
    @Tag("sample")
    void startup_creates_or_updates_the_tables(int version) {
        migrateTo(version);

        application().run(context -> {
            assertThat(version()).isEqualTo(Migrations.latest());
            harbour.publish(ShipSighted.called("Argo"));
            awaitArgo();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, FORMAT_2})
    void a_start_without_the_database_migrates_later_and_messages_use_up_no_attempt(int version) {
        migrateTo(version);
        database.stop();

        application().run(context -> {
            assertThat(context).hasNotFailed();
            harbour.publish(ShipSighted.called("Argo"));
            database.start();

            awaitArgo();
            assertThat(version()).isEqualTo(Migrations.latest());
        });
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void a_late_migration_that_is_refused_logs_the_remedy_and_messages_wait_for_it(CapturedOutput log) {
        migrateTo(FORMAT_2);
        grantUse();
        database.stop();

        asDeckhand().run(context -> {
            harbour.publish(ShipSighted.called("Argo"));
            database.start();
            await().untilAsserted(() -> assertThat(log).contains("tables not migrated", "--after 14"));
            assertThat(harbour.entries()).isEmpty();

            database.run(Migrations.script("tidings", FORMAT_2));

            awaitArgo();
        });
    }

    @Test
    void a_role_that_may_not_migrate_is_told_the_sql_and_starts_after_it() {
        migrateTo(FORMAT_2);
        grantUse();
        assertRefused(asDeckhand(), "--after 14", "may not create or change them");

        database.run(Migrations.script("tidings", FORMAT_2));

        asDeckhand().run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void a_role_without_rights_on_the_schema_is_told_so() {
        database.run(Migrations.script("tidings"));

        assertRefused(asDeckhand(), "Role deckhand lacks rights on schema tidings");
    }

    @Test
    @Tag("sample")
    void dropped_tables_are_not_replaced_by_empty_ones() {
        database.run(Migrations.script("tidings"));
        database.run("drop table tidings." + String.join(", tidings.", StoreInspection.tables()) + " cascade");

        assertRefused(application(), "somebody has dropped them");
    }

    @Test
    void a_schema_with_the_name_of_the_role_is_not_created_in_front_of_existing_tables() {
        database.run("grant create on database tidings to deckhand");
        var application = asDeckhand().withPropertyValues("tidings.store.schema=deckhand");
        try {
            assertRefused(application, "tidings.store.schema", "alter role deckhand set search_path = public");

            database.run("alter role deckhand set search_path = public");

            application.run(context -> assertThat(context).hasNotFailed());
        } finally {
            database.run("drop owned by deckhand cascade; revoke create on database tidings from deckhand");
        }
    }

    @Test
    void the_migration_can_be_switched_off() {
        assertRefused(application().withPropertyValues("tidings.store.migrate=false"), "no tables of Tidings");
    }

    @Test
    void with_liquibase_the_tables_are_left_to_the_changelog() {
        assertRefused(
                application().withClassLoader(new FilteredClassLoader("org.flywaydb")),
                "tidings schema",
                "your changelog");
        assertThat(version()).isZero();
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 4)
                .withClassLoader(new FilteredClassLoader("org.flywaydb", "liquibase"))
                .withPropertyValues("tidings.subscriptions.[logging.queue].retry.attempts=1")
                .withBean(StoreTablesTest.Logging.class);
    }

    private ApplicationContextRunner asDeckhand() {
        return application()
                .withPropertyValues("spring.datasource.username=deckhand", "spring.datasource.password=hush");
    }

    private void awaitArgo() {
        await().until(harbour::entries, List.of("Argo")::equals);
    }

    private static void assertRefused(ApplicationContextRunner application, String... words) {
        application.run(context -> assertThat(context).getFailure().rootCause().hasMessageContainingAll(words));
    }

    private static void migrateTo(int version) {
        if (version == 0) return;
        var script = Migrations.script("tidings");
        database.run(script.substring(0, script.indexOf("\n-- V" + (version + 1) + "__")) + "commit;");
    }

    private static void grantUse() {
        database.run("grant usage on schema tidings to deckhand");
        for (var objects : List.of("tables", "sequences", "functions")) {
            database.run("grant all on all " + objects + " in schema tidings to deckhand");
            database.run("alter default privileges in schema tidings grant all on " + objects + " to deckhand");
        }
    }

    private static int version() {
        return StoreInspection.of(database.another(), "tidings").version();
    }
}
