package dev.tidings.postgres.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Queries whose parameters and whose one column are texts. */
public final class SqlTexts {

    private SqlTexts() {}

    public static List<String> strings(Connection connection, String sql, String... arguments) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < arguments.length; i++) statement.setString(i + 1, arguments[i]);
            var strings = new ArrayList<String>();
            try (var rows = statement.executeQuery()) {
                while (rows.next()) strings.add(rows.getString(1));
            }
            return strings;
        }
    }
}
