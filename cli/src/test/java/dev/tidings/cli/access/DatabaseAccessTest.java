package dev.tidings.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.cli.Parts;
import java.sql.SQLException;
import java.util.HashSet;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
class DatabaseAccessTest {

    private static final int STATEMENTS = 50;

    @Test
    void statements_share_sessions_that_end_with_the_command(Parts parts) throws Exception {
        var sessions = new HashSet<Long>();
        try (var access = access(parts, parts.database().jdbcUrl())) {
            var database = access.reachable();
            for (int i = 0; i < STATEMENTS; i++) sessions.add(number(database, "select pg_backend_pid()"));
        }

        assertThat(sessions).hasSizeLessThan(STATEMENTS / 2);
        for (long pid : sessions)
            await().until(() -> parts.count("select count(*) from pg_stat_activity where pid = " + pid) == 0);
    }

    @Test
    void no_prepared_statement_stays_in_a_poolers_session(Parts parts) throws Exception {
        try (var access = access(parts, parts.database().jdbcUrl())) {
            var database = access.reachable();

            for (int i = 0; i < STATEMENTS; i++)
                assertThat(number(database, "select count(*) from pg_prepared_statements"))
                        .isZero();
        }
    }

    @Test
    void a_later_login_fails_with_the_databases_reason(Parts parts) throws Exception {
        parts.execute("create database vanishing");
        try (var access = access(parts, parts.database().jdbcUrl().replaceFirst("[^/]+$", "vanishing"))) {
            var database = access.reachable();
            parts.execute("drop database vanishing");

            assertThatThrownBy(database::getConnection).isInstanceOfSatisfying(SQLException.class, failure -> {
                assertThat(DatabaseReason.of(failure)).isEqualTo("FATAL: database \"vanishing\" does not exist");
                assertThat(DatabaseReason.remedy(failure)).contains("create the database");
            });
        }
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
