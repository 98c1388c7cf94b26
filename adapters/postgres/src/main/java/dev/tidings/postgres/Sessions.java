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
}
