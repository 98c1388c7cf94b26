package dev.tidings.postgres.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tidings.fixtures.PrivatePostgres;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import dev.tidings.postgres.internal.monitoring.PostgresTrends;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A grant "on all tables" covers only the tables of its day, and a command now needs the audit trail too. */
@Tag("faults")
class UpgradedRightsTest {

    private static final int BEFORE_AUDIT = 18;

    private static final String ROLES = """
        create role "Night Shift"; create role onlooker; create role pauser; create role stranger; create role service login;
        grant usage on schema tidings to "Night Shift", onlooker, pauser, stranger, service;
        grant select on all tables in schema tidings to onlooker;
        grant select, update on tidings.unhandled to "Night Shift";
        grant insert on tidings.subscription_pause to pauser;
        create role retirer; grant select, delete on tidings.announcement to retirer;
        grant select, insert, update, delete on all tables in schema tidings to service;
        grant usage on all sequences in schema tidings to service;
        grant execute on all functions in schema tidings to service""";

    @Test
    void roles_without_default_privileges_get_what_their_work_needs_after_the_upgrade(@TempDir Path directory)
            throws Exception {
        assumeTrue(PrivatePostgres.isInstalled(PrivatePostgres.POSTGRESQL_15), "no PostgreSQL 15");
        try (var server = PrivatePostgres.start(PrivatePostgres.POSTGRESQL_15, directory);
                var owner = DriverManager.getConnection(server.jdbcUrl(), PrivatePostgres.USER, "");
                var statement = owner.createStatement()) {
            var whole = Migrations.script("tidings");
            statement.execute("alter default privileges revoke execute on functions from public");
            statement.execute(whole.substring(0, whole.indexOf("-- V19__")) + "commit");
            statement.execute(ROLES);

            statement.execute(Migrations.script("tidings", BEFORE_AUDIT));

            for (var table : List.of("operator_audit", "operator_job", "operator_job_letters")) {
                assertThat(rights(owner, "Night Shift", table)).containsExactly("select", "insert", "update", "delete");
                assertThat(rights(owner, "onlooker", table)).containsExactly("select");
                assertThat(rights(owner, "stranger", table)).isEmpty();
            }
            assertThat(rights(owner, "pauser", "operator_audit")).containsExactly("insert");
            assertThat(rights(owner, "pauser", "operator_job")).isEmpty();
            for (var table : List.of("service_queue", "service_binding"))
                assertThat(rights(owner, "retirer", table)).containsExactly("select", "delete");
            for (var table :
                    List.of("saga_wait", "saga_event", "saga_wait_step", "service_instance", "service_trend")) {
                assertThat(rights(owner, "onlooker", table)).containsExactly("select");
                assertThat(rights(owner, "stranger", table)).isEmpty();
            }
            for (var table : PostgresTrends.TABLES)
                assertThat(rights(owner, "service", table)).hasSize(4);
            try (var pool = OwnSchema.pool(server.jdbcUrl(), "service", "")) {
                PostgresStore.of(pool).verify(); // fails if the migration forgets one of its tables or functions
            }
        }
    }

    private static List<String> rights(Connection owner, String role, String table) throws SQLException {
        return SqlTexts.strings(
                owner,
                "select r from unnest(array['select', 'insert', 'update', 'delete']) r"
                        + " where has_table_privilege(?::name, 'tidings.' || ?, r)",
                role,
                table);
    }
}
