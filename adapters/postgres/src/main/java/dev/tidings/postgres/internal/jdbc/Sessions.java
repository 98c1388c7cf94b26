package dev.tidings.postgres.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/** The driver's connections behind those of a pool. */
public final class Sessions {

    private Sessions() {}

    /** Returns null if a wrapper hides the driver's connection. */
    public static @Nullable PGConnection of(Connection connection) throws SQLException {
        return connection.isWrapperFor(PGConnection.class) ? connection.unwrap(PGConnection.class) : null;
    }

    /** Returns false behind a pooler, which reports a process id of its own. */
    public static boolean isSession(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("select pg_backend_pid()")) {
            return row.next()
                    && row.getInt(1) == connection.unwrap(PGConnection.class).getBackendPID();
        }
    }
}
