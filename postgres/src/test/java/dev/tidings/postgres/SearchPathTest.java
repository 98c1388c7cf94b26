package dev.tidings.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The search path of Tidings' functions, with which a user's trigger finds its tables. */
class SearchPathTest {

    @RegisterExtension
    final World world = new World();

    @BeforeEach
    void clear() throws SQLException {
        world.execute("drop schema {schema} cascade");
    }

    @Test
    void new_functions_search_their_schema_and_then_the_path_of_the_session() throws SQLException {
        migrateWith("\"Audit, old\", public");

        assertThat(paths()).containsExactly(world.schema() + ", \"Audit, old\", public");
    }

    @Test
    void an_empty_path_is_accepted() throws SQLException {
        migrateWith("");

        assertThat(paths()).containsExactly(world.schema());
    }

    /** Release 9e1fd961 had the first path with {@code migrate()}, and the second with Flyway. */
    @ParameterizedTest
    @ValueSource(strings = {"", ", \"$user\", public"})
    void an_upgrade_keeps_the_path_of_the_earlier_functions(String rest) throws SQLException {
        var all = Migrations.script(world.schema());
        world.execute("begin; create schema {schema}; set local search_path to {schema}" + rest + ";"
                + all.substring(all.indexOf("\n-- V1__"), all.indexOf("\n-- V15__")) + "commit");

        migrateWith("elsewhere");

        assertThat(paths()).containsExactly(world.schema() + rest);
    }

    @Test
    void a_role_that_may_not_use_the_schema_creates_no_tables_in_the_next_one() throws SQLException {
        try (var connection = world.dataSource().getConnection();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(new Schema(world.schema()).in("""
                create schema {schema}; create schema {schema}_next authorization pg_monitor;
                set local role pg_monitor; set local search_path to {schema}_next"""));

            assertThatThrownBy(() -> statement.execute(Migrations.statements(world.schema(), 0)))
                    .hasMessageContaining("permission denied for schema " + world.schema());
            connection.rollback();
        }
        world.store().migrate().verify();
    }

    private void migrateWith(String path) {
        var pool = world.pool(
                settings -> settings.setConnectionInitSql("select set_config('search_path', '" + path + "', false)"));
        PostgresStore.of(pool, world.schema()).migrate().verify();
    }

    private List<String> paths() throws SQLException {
        return world.texts("""
            select distinct substr(setting, length('search_path=') + 1) from pg_proc p, unnest(p.proconfig) setting
             where p.pronamespace = '{schema}'::regnamespace and not p.prosecdef and setting like 'search_path=%'""");
    }
}
