package dev.tidings.postgres.internal.jdbc;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs one statement with plain parameters, in a transaction of its own. */
public final class Statements {

    private Statements() {}

    public interface Reader<T> {
        T of(ResultSet row) throws SQLException;
    }

    public static void run(Database database, String sql, @Nullable Object... values) throws SQLException {
        database.call(connection -> {
            try (var statement = connection.prepareStatement(sql)) {
                bind(statement, values);
                return statement.execute();
            }
        });
    }

    public static <T> List<T> rows(Database database, String sql, Reader<T> reader, @Nullable Object... values)
            throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(sql)) {
                bind(statement, values);
                var all = new ArrayList<T>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) all.add(reader.of(rows));
                }
                return all;
            }
        });
    }

    private static void bind(PreparedStatement statement, @Nullable Object[] values) throws SQLException {
        for (int i = 0; i < values.length; i++) statement.setObject(i + 1, values[i]);
    }
}
