package dev.tidings.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.cli.Parts;
import dev.tidings.operations.access.DatabaseAccess;
import dev.tidings.operations.access.DatabaseReason;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.UnreachableException;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.PGConnection;

@ExtendWith(Parts.Extension.class)
class DatabaseAccessTest {

    private static final String SESSION = "select pg_backend_pid()";

    @Test
    void statements_share_a_session_that_ends_with_the_command(Parts parts) throws Exception {
        long session;
        try (var access = access(parts, parts.database().jdbcUrl())) {
            var database = access.reachable();
            session = number(database, SESSION);

            assertThat(number(database, SESSION)).isEqualTo(session);
        }
        awaitEnd(parts, session);
    }

    @Test
    void a_session_that_the_server_ended_is_replaced(Parts parts) throws Exception {
        try (var access = access(parts, parts.database().jdbcUrl())) {
            var database = access.reachable();
            long session = number(database, SESSION);
            terminate(parts, session);

            assertThat(number(database, SESSION)).isNotEqualTo(session);
        }
    }

    @Test
    void a_session_in_use_is_not_lent_again(Parts parts) throws Exception {
        try (var access = access(parts, parts.database().jdbcUrl())) {
            var database = access.reachable();
            try (var first = database.getConnection()) {
                assertThat(number(database, SESSION))
                        .isNotEqualTo(first.unwrap(PGConnection.class).getBackendPID());
            }
        }
    }

    @Test
    void no_prepared_statement_stays_in_a_poolers_session(Parts parts) throws Exception {
        try (var access = access(parts, parts.database().jdbcUrl())) {
            var database = access.reachable();

            for (int i = 0; i < 10; i++)
                assertThat(number(database, "select count(*) from pg_prepared_statements"))
                        .isZero();
        }
    }

    @Test
    @Tag("faults")
    void a_later_login_fails_with_the_databases_reason(Parts parts) throws Exception {
        parts.execute("create database vanishing");
        try (var access = access(parts, parts.database().jdbcUrl().replaceFirst("[^/]+$", "vanishing"))) {
            var database = access.reachable();
            terminate(parts, number(database, SESSION));
            parts.execute("drop database vanishing");

            assertThatThrownBy(database::getConnection).isInstanceOfSatisfying(SQLException.class, failure -> {
                assertThat(DatabaseReason.of(failure)).isEqualTo("FATAL: database \"vanishing\" does not exist");
                assertThat(DatabaseReason.remedy(failure)).contains("create the database");
            });
        }
    }

    private static void terminate(Parts parts, long session) throws SQLException {
        parts.execute("select pg_terminate_backend(" + session + ")");
        awaitEnd(parts, session);
    }

    private static void awaitEnd(Parts parts, long session) {
        await().until(() -> parts.count("select count(*) from pg_stat_activity where pid = " + session) == 0);
    }

    private static DatabaseAccess access(Parts parts, String url) throws UnreachableException {
        var operator = parts.atDatabase().with(EnvironmentVariables.DATABASE_URL, url);
        return DatabaseAccess.of(new EnvironmentVariables(operator.environment()));
    }

    private static long number(DataSource database, String query) throws SQLException {
        try (var connection = database.getConnection();
                var statement = connection.prepareStatement(query);
                var row = statement.executeQuery()) {
            row.next();
            return row.getLong(1);
        }
    }
}
