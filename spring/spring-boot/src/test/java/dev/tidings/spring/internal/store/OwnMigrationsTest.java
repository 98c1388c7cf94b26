package dev.tidings.spring.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.postgres.Migrations;
import dev.tidings.spring.Database;
import dev.tidings.spring.Harbour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The application's own migrations and scripts run before Tidings checks its tables. */
@Tag("release-large")
class OwnMigrationsTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @TempDir
    Path directory;

    @BeforeEach
    void clear() {
        database.run("drop schema if exists tidings cascade");
        database.run("drop schema if exists fleet cascade");
    }

    @Test
    void the_application_and_tidings_may_share_a_new_schema() throws IOException {
        migrating("create table fleet.ship (name text)")
                .withPropertyValues("spring.flyway.default-schema=fleet", "tidings.store.schema=fleet")
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    assertThat(database.count("select count(*) from fleet.outbox"))
                            .isZero();
                    assertThat(database.count("select count(*) from fleet.ship"))
                            .isZero();
                });
    }

    /** A trigger of the application runs with that path. */
    @Test
    void only_the_functions_of_tidings_get_the_search_path_of_the_session() throws IOException {
        migrating("create function own() returns int language sql set search_path to fleet as 'select 1'")
                .withPropertyValues("spring.flyway.default-schema=fleet", "tidings.store.schema=fleet")
                .run(context -> assertThat(context).hasNotFailed());

        var withPath = "select count(*) from pg_proc where 'search_path=%s' = any(proconfig) and proname like '%s'";
        assertThat(database.count(withPath.formatted("fleet, public", "outbox_remove")))
                .isOne();
        assertThat(database.count(withPath.formatted("fleet", "own"))).isOne();
        assertThat(database.count(withPath.formatted("fleet", "%"))).isOne();
    }

    /** By default, a schema with the name of the role is the first one on its search path. */
    @Test
    void a_second_start_leaves_the_schema_of_tidings_alone() throws IOException {
        database.run("drop table if exists public.ship, public.flyway_schema_history");
        database.run("alter role current_user set search_path to tidings, public");
        try {
            var application = migrating("create table ship (name text)")
                    .withPropertyValues("spring.flyway.baseline-on-migrate=true", "spring.flyway.baseline-version=0");
            application.run(context -> assertThat(context).hasNotFailed());

            application.run(context -> {
                assertThat(context).hasNotFailed();
                assertThat(database.count("select count(*) from public.ship")).isZero();
                assertThat(database.count("select count(*) from pg_tables where schemaname = 'tidings'"
                                + " and tablename = 'flyway_schema_history'"))
                        .isZero();
            });
        } finally {
            database.run("alter role current_user set search_path to public");
        }
    }

    @Test
    void the_applications_migrations_may_create_the_tables() throws IOException {
        migrating(Migrations.script("tidings"))
                .withPropertyValues("spring.flyway.default-schema=fleet", "tidings.store.migrate=false")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void deferred_sql_scripts_run_before_the_store() throws IOException {
        var script = Files.writeString(directory.resolve("data.sql"), "insert into berth values ('Argo')");
        database.under(harbour.application(), 4)
                .withConfiguration(AutoConfigurations.of(
                        HibernateJpaAutoConfiguration.class, DataSourceInitializationAutoConfiguration.class))
                .withPropertyValues(
                        "spring.jpa.defer-datasource-initialization=true",
                        "spring.sql.init.mode=always",
                        "spring.sql.init.data-locations=file:" + script)
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    assertThat(database.berths()).containsExactly("Argo");
                });
    }

    private ApplicationContextRunner migrating(String sql) throws IOException {
        Files.writeString(directory.resolve("V1__own.sql"), sql);
        return database.under(harbour.application(), 4)
                .withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class))
                .withPropertyValues("spring.flyway.locations=filesystem:" + directory);
    }
}
