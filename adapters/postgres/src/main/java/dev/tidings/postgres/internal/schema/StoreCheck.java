package dev.tidings.postgres.internal.schema;

import dev.tidings.ConfigurationException;
import dev.tidings.StoreException;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.Sequences;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;

/** The check of a store at the start: the database, the login, the tables, the rights and the size of the pool. */
public final class StoreCheck {

    private final Database database;
    private final Schema schema;
    private final Sequences sequences;
    private final boolean listensOnPool;

    public StoreCheck(Database database, Schema schema, Sequences sequences, boolean listensOnPool) {
        this.database = database;
        this.sequences = sequences;
        this.schema = schema;
        this.listensOnPool = listensOnPool;
    }

    /** See {@link dev.tidings.spi.store.Store#verify()}. */
    public void run() {
        try {
            database.borrow(connection -> {
                requirePostgres(connection);
                database.home().assumeAt(connection);
                new TablesCheck(schema).run(connection);
                sequences.checkIfAnother(connection);
                if (listensOnPool) requireAnother();
                return true;
            });
        } catch (SQLException e) {
            throw told(e);
        }
    }

    private static void requirePostgres(Connection connection) throws SQLException {
        var product = connection.getMetaData().getDatabaseProductName();
        if (!product.equals("PostgreSQL"))
            throw new ConfigurationException("The DataSource leads to " + product + ". Tidings needs PostgreSQL.");
    }

    /** The listener keeps one connection, so the pool must give a second one. */
    private void requireAnother() throws SQLException {
        try {
            database.borrow(second -> second.isValid(5));
        } catch (SQLTransientConnectionException e) {
            if (e.getCause() instanceof SQLException) throw e; // the database refused it, perhaps only for now
            throw new ConfigurationException(
                    "The pool gave no second connection in time (" + e.getMessage()
                            + "). Let it have two more than the application needs: Tidings keeps one to listen to other"
                            + " instances, and needs others for single statements.",
                    e);
        }
    }

    private static RuntimeException told(SQLException failure) {
        if (DatabaseOutage.isLoginRefused(failure))
            return new ConfigurationException(
                    "The database refuses the login: " + failure.getMessage()
                            + ". Check the user, the password, the name of the database, and pg_hba.conf.",
                    failure);
        return DatabaseOutage.unavailableOr(
                failure, () -> new StoreException("cannot check the tables of Tidings", failure));
    }
}
