package dev.tidings.spring;

import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.jdbc.PgConnection;

/** The ways from a connection to another object for the same session. */
public enum Detour {
    NONE,
    STATEMENT,
    RESULT_SET,
    METADATA,
    UNWRAP;

    public Connection from(Connection connection) throws SQLException {
        try (var statement = connection.prepareStatement("select 1")) {
            return switch (this) {
                case NONE -> connection;
                case STATEMENT -> statement.getConnection();
                case RESULT_SET -> statement.executeQuery().getStatement().getConnection();
                case METADATA -> connection.getMetaData().getConnection();
                case UNWRAP -> connection.unwrap(PgConnection.class);
            };
        }
    }
}
