package dev.tidings.operations;

import dev.tidings.operations.text.StorableText;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The tables of one service: a schema in a database. Thread-safe; each method uses one connection while it runs. */
public final class Service {

    private static final String AUDIT =
            "insert into {schema}.operator_audit (who, what, about, why, count) values (?, ?, ?, ?, ?)";

    private final String name;
    private final DataSource database;
    private final StoreInspection store;

    /**
     * @param name unique among the services that a tool shows; usually the schema
     * @throws dev.tidings.ConfigurationException if the name of the schema is not valid
     */
    public Service(String name, DataSource database, String schema) {
        this.name = name;
        this.database = database;
        this.store = StoreInspection.of(database, schema);
    }

    /** Reads one row of a result. */
    public interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** The work of an action. */
    public interface Change {
        /**
         * @param service the same service, bound to the action's transaction
         * @return how many things it changed
         */
        long on(Service service) throws SQLException;
    }

    public String name() {
        return name;
    }

    public DataSource database() {
        return database;
    }

    public StoreInspection store() {
        return store;
    }

    /**
     * Runs a query, in which {@code {schema}} stands for this service's schema. An argument may be an {@link Instant}.
     * In a text, U+FFFD replaces NUL and unpaired surrogates, as in the texts that the store has written.
     */
    public <T> List<T> query(String sql, Row<T> row, @Nullable Object... arguments) throws SQLException {
        try (var connection = database.getConnection();
                var statement = prepare(connection, sql, arguments);
                var rows = statement.executeQuery()) {
            var all = new ArrayList<T>();
            while (rows.next()) all.add(row.read(rows));
            commit(connection);
            return all;
        }
    }

    /** Runs a statement as {@link #query} does, and returns how many rows it changed. */
    public long update(String sql, @Nullable Object... arguments) throws SQLException {
        try (var connection = database.getConnection();
                var statement = prepare(connection, sql, arguments)) {
            long count = statement.executeLargeUpdate();
            commit(connection);
            return count;
        }
    }

    /** Runs the change in one transaction, also those parts of it that would commit by themselves. */
    public long inTransaction(Change change) throws SQLException {
        return OneTransaction.run(database, shared -> change.on(new Service(name, shared, store.schema())));
    }

    /**
     * Commits a change together with its row in the audit trail. If nothing changed, it writes no row.
     *
     * <p>All locks last until the end, and nobody sees a part of the change before. So the change must be short, and
     * must not wait for a service to react to it.
     */
    public long act(Action action, Change change) throws SQLException {
        return inTransaction(bound -> {
            long count = change.on(bound);
            if (count > 0) bound.update(AUDIT, rowOf(action, count));
            return count;
        });
    }

    /** Adds a row to the audit trail, for a change that has a transaction of its own. It does not commit. */
    public void audit(Connection transaction, Action action, long count) throws SQLException {
        try (var statement = prepare(transaction, AUDIT, rowOf(action, count))) {
            statement.executeUpdate();
        }
    }

    private static Object[] rowOf(Action action, long count) {
        return new Object[] {action.who(), action.what(), action.about(), action.why(), count};
    }

    private PreparedStatement prepare(Connection connection, String sql, @Nullable Object[] arguments)
            throws SQLException {
        var statement = connection.prepareStatement(sql.replace("{schema}", store.schema()));
        for (int i = 0; i < arguments.length; i++) statement.setObject(i + 1, storable(arguments[i]));
        return statement;
    }

    private static @Nullable Object storable(@Nullable Object argument) {
        return switch (argument) {
            case String text -> StorableText.replaced(text);
            case Instant time -> time.atOffset(ZoneOffset.UTC);
            case null, default -> argument;
        };
    }

    /** An application's pool may lend connections without auto-commit. */
    private static void commit(Connection connection) throws SQLException {
        if (!connection.getAutoCommit()) connection.commit();
    }
}
