package dev.tidings.postgres.internal.jdbc;

import static dev.tidings.postgres.internal.jdbc.SqlTexts.strings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tidings.postgres.fixtures.OneSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tidings' own statements on a session of the application, whatever its settings are. */
class DatabaseTest {

    @AutoClose
    private final OneSession session = new OneSession();

    private final Connection connection = session.connection();
    private final Database database = new Database(session.pool());

    DatabaseTest() throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("create temporary table note (text text)");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void work_commits_and_auto_commit_is_restored(boolean autoCommit) throws SQLException {
        connection.setAutoCommit(autoCommit);

        assertThat(database.transact(DatabaseTest::note)).containsExactly("written");
        assertThat(connection.getAutoCommit()).isEqualTo(autoCommit);
        database.call(DatabaseTest::note);

        if (!autoCommit) connection.rollback();
        assertThat(strings(connection, "table note")).hasSize(2);
    }

    @Test
    void a_serializable_session_reads_committed_for_one_statement() throws SQLException {
        connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);

        assertThat(database.call(DatabaseTest::isolation)).isEqualTo("read committed");
        assertThat(isolation(connection)).isEqualTo("serializable");
    }

    @Test
    void a_single_statement_needs_no_separate_commit() throws SQLException {
        assertThat(database.call(Connection::getAutoCommit)).isTrue();
    }

    @Test
    void an_error_in_the_work_rolls_it_back() throws SQLException {
        assertThatThrownBy(() -> database.transact(open -> {
                    note(open);
                    throw new LinkageError("as this test wants it");
                }))
                .isInstanceOf(LinkageError.class);

        assertThat(strings(connection, "table note")).isEmpty();
    }

    @Test
    void a_failed_rollback_does_not_hide_the_cause() {
        var failure = catchThrowable(
                () -> database.transact(open -> strings(open, "select pg_terminate_backend(pg_backend_pid())")));

        assertThat(failure).hasMessageContaining("terminating connection");
        assertThat(failure.getSuppressed()).anyMatch(each -> each.toString().contains("closed"));
    }

    private static List<String> note(Connection open) throws SQLException {
        return strings(open, "insert into note values ('written') returning text");
    }

    private static String isolation(Connection open) throws SQLException {
        return strings(open, "show transaction_isolation").getFirst();
    }
}
