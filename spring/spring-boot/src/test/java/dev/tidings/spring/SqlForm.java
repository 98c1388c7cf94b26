package dev.tidings.spring;

import java.sql.Connection;
import java.sql.SQLException;

/** The ways to send a command as SQL text. */
public enum SqlForm {
    ALONE,
    PREPARED,
    AFTER_A_QUERY,
    AFTER_COMMENTS,
    IN_A_BATCH;

    public void run(Connection connection, String command) throws SQLException {
        try (var statement = connection.createStatement();
                var prepared = connection.prepareStatement(command)) {
            switch (this) {
                case ALONE -> statement.execute(command);
                case PREPARED -> prepared.execute();
                case AFTER_A_QUERY -> statement.execute("select 1; " + command);
                case AFTER_COMMENTS -> statement.execute("-- one\n/* two /* three */ */" + command);
                case IN_A_BATCH -> {
                    statement.addBatch(command);
                    statement.executeBatch();
                }
            }
        }
    }
}
