package dev.tidings.postgres.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.jdbc.Schema;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The search path of Tidings' functions, with which a user's trigger finds its tables. */
@Tag("release-large")
class SearchPathTest {

    @RegisterExtension
    final World world = new World();

    @BeforeEach
    void clear() throws SQLException {
        world.execute("drop schema {schema} cascade");
    }

    @AfterEach
    void dropTheOtherSchema() throws SQLException {
        world.execute("drop schema if exists {schema}_app cascade");
    }

    /** A function in another schema could take the place of a built-in one. */
    @ParameterizedTest
    @ValueSource(strings = {"public", "", " "})
    @Tag("sample")
    void new_functions_search_only_their_schema(String path) throws SQLException {
        migrateWith(path);

        assertThat(paths("%")).containsExactly(world.schema());
    }

    /** Release 9e1fd961 had the first path with {@code migrate()}, and the others with Flyway. */
    @ParameterizedTest
    @ValueSource(strings = {"", ", \"$user\", public", ", my-app, \"Audit, old\""})
    void an_upgrade_keeps_the_path_of_the_earlier_functions(String rest) throws SQLException {
        installFormat2(rest);

        migrateWith("elsewhere");

        assertThat(paths("%")).containsExactly(world.schema() + rest);
    }

    @Test
    void an_upgrade_keeps_the_path_that_one_function_was_given() throws SQLException {
        installFormat2("");
        world.execute("alter function {schema}.outbox_remove set search_path to {schema}, audit");

        migrateWith("public");

        assertThat(paths("outbox_remove")).containsExactly(world.schema() + ", audit");
        assertThat(paths("saga%")).containsExactly(world.schema());
    }

    @Test
    void the_applications_functions_neither_stop_an_upgrade_nor_change() throws SQLException {
        installFormat2(", {schema}_app");
        world.execute("""
            create schema {schema}_app;
            create function {schema}_app.saga_timers(text) returns int language sql as 'select 1';
            create function {schema}.own() returns int language sql set search_path to {schema} as 'select 1'""");

        migrateWith("public");

        assertThat(paths("own")).containsExactly(world.schema());
    }

    @Test
    @Tag("sample")
    void a_renamed_schema_is_refused_even_if_its_new_name_is_on_the_path() throws SQLException {
        installFormat2(", {schema}_app");
        world.execute("alter schema {schema} rename to {schema}_app");
        var renamed = world.schema() + "_app";

        assertThatThrownBy(() -> world.execute(MigrationScripts.statements(renamed, 14)))
                .hasMessageContainingAll("was renamed", "tables in " + world.schema() + ".");
        assertThatThrownBy(PostgresStore.of(world.dataSource(), renamed)::verify)
                .hasMessageContaining("was renamed");

        world.execute("alter schema {schema}_app rename to {schema}");
        world.postgresStore().migrate().verify();
    }

    @Test
    @Tag("sample")
    void a_role_that_may_not_use_the_schema_creates_no_tables_in_the_next_one() throws SQLException {
        try (var connection = world.dataSource().getConnection();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(new Schema(world.schema()).in("""
                create schema {schema}; create schema {schema}_next authorization pg_monitor;
                set local role pg_monitor; set local search_path to {schema}_next"""));

            assertThatThrownBy(() -> statement.execute(MigrationScripts.statements(world.schema(), 0)))
                    .hasMessageContaining("permission denied for schema " + world.schema());
            connection.rollback();
        }
        world.postgresStore().migrate().verify();
    }

    private void installFormat2(String restOfPath) throws SQLException {
        var all = Migrations.script(world.schema());
        world.execute("begin; create schema {schema}; select set_config('search_path', '{schema}" + restOfPath
                + "', true);" + all.substring(all.indexOf("\n-- V1__"), all.indexOf("\n-- V15__")) + "commit");
    }

    private void migrateWith(String path) {
        var pool = world.pool(
                settings -> settings.setConnectionInitSql("select set_config('search_path', '" + path + "', false)"));
        PostgresStore.of(pool, world.schema()).migrate().verify();
    }

    private List<String> paths(String functions) throws SQLException {
        return world.texts("""
            select distinct substr(setting, length('search_path=') + 1) from pg_proc p, unnest(p.proconfig) setting
             where p.pronamespace = '{schema}'::regnamespace and not p.prosecdef and setting like 'search_path=%%'
               and p.proname like '%s'""".formatted(functions));
    }
}
