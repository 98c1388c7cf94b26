package dev.tidings.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/** The driver's connections behind those of a pool. */
final class Sessions {

    private Sessions() {}

    /** Returns null if a wrapper hides the driver's connection. */
    static @Nullable PGConnection of(Connection connection) throws SQLException {
        return connection.isWrapperFor(PGConnection.class) ? connection.unwrap(PGConnection.class) : null;
    }

    /** Returns false behind a pooler, which reports a process id of its own. */
    static boolean isSession(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("select pg_backend_pid()")) {
            return row.next()
                    && row.getInt(1) == connection.unwrap(PGConnection.class).getBackendPID();
        }
    }
}
