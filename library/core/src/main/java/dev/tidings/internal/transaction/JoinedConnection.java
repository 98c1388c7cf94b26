package dev.tidings.internal.transaction;

import dev.tidings.StoreException;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Supplier;

/** A connection whose transaction the application begins and ends. */
public record JoinedConnection(Connection connection) implements Supplier<Connection> {

    /** @throws IllegalStateException if the connection has no transaction: a stored message would commit alone */
    @Override
    public Connection get() {
        try {
            if (connection.isClosed())
                throw new IllegalStateException("The joined connection is closed, so its transaction has ended."
                        + " Publish before the commit, and join the connection of each transaction anew.");
            if (connection.getAutoCommit())
                throw new IllegalStateException("The joined connection commits each statement by itself, so the message"
                        + " has no transaction. Call setAutoCommit(false) first, and publish before the commit.");
            return connection;
        } catch (SQLException e) {
            throw DatabaseOutage.unavailableOr(e, () -> new StoreException("the joined connection does not answer", e));
        }
    }
}
