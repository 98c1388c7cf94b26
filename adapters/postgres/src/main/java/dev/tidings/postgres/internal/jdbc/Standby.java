package dev.tidings.postgres.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Connections that cannot write: to a standby, or opened while a switchover made the database read-only. A pool keeps
 * them when the primary is back.
 */
final class Standby {

    private static final String READ_ONLY = "25006";

    private Standby() {}

    /** Needs no round trip. The report may be out of date after a promotion, or behind a pooler. */
    static boolean isReportedBy(Connection connection) throws SQLException {
        var session = Sessions.of(connection);
        return session != null
                && ("on".equals(session.getParameterStatus("in_hot_standby"))
                        || "on".equals(session.getParameterStatus("default_transaction_read_only")));
    }

    /**
     * Asks the server, and returns false if the connection can write.
     *
     * @throws SQLException if it cannot; the connection is then closed, so that the pool replaces it
     */
    static boolean discard(Connection connection) throws SQLException {
        var answer = SqlTexts.strings(connection, "select current_setting('transaction_read_only')");
        if (!connection.getAutoCommit()) connection.rollback();
        if (!answer.equals(List.of("on"))) return false;
        connection.abort(Runnable::run);
        throw new SQLException(
                "discarded a connection to a standby or a read-only database, because Tidings needs the primary."
                        + " If the JDBC URL names several hosts, add targetServerType=primary",
                READ_ONLY);
    }
}
