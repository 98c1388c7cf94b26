package dev.tidings.postgres.internal.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A statement that can share a round trip with others.
 *
 * @param failure says what a failure of this statement means, for people
 * @param answer set for an insert that returns a row
 */
public record Write(
        String sql,
        HeldWrites.Binding binding,
        Supplier<String> failure,
        @Nullable Answer answer) {

    /**
     * @param returned reads the row
     * @param committed runs if the write is sure to have committed
     */
    public record Answer(Reader returned, Runnable committed) {}

    public interface Reader {
        void read(ResultSet row) throws SQLException;
    }

    /** Sends any writes. Neighbours with the same SQL share a round trip. */
    public static void sendAll(Connection connection, List<Write> writes) throws SQLException {
        for (int from = 0, next; from < writes.size(); from = next) {
            next = from + 1;
            while (next < writes.size() && writes.get(next).sql.equals(writes.get(from).sql)) next++;
            sendEqual(connection, writes.subList(from, next));
        }
    }

    /** Sends writes with the same SQL in one round trip. */
    public static void sendEqual(Connection connection, List<Write> writes) throws SQLException {
        if (writes.size() < 2) {
            sendJoined(connection, writes, false);
            return;
        }
        var first = writes.getFirst();
        try (var statement = first.answer == null
                ? connection.prepareStatement(first.sql)
                : connection.prepareStatement(first.sql, Statement.RETURN_GENERATED_KEYS)) {
            for (var write : writes) {
                var unused = write.binding.bind(statement, 0);
                statement.addBatch();
            }
            statement.executeBatch();
            if (first.answer == null) return;
            try (var rows = statement.getGeneratedKeys()) {
                for (var write : writes) write.read(rows);
            }
        }
    }

    /** Sends any writes in one round trip. */
    static void sendJoined(Connection connection, List<Write> writes, boolean commits) throws SQLException {
        if (writes.isEmpty()) return;
        var sql = new StringJoiner(";");
        for (var write : writes) sql.add(write.sql);
        if (commits) sql.add("COMMIT");
        try (var statement = connection.prepareStatement(sql.toString())) {
            int bound = 0;
            for (var write : writes) bound = write.binding.bind(statement, bound);
            statement.execute();
            for (var write : writes) {
                if (write.answer != null) write.read(statement.getResultSet());
                statement.getMoreResults();
            }
        }
    }

    private void read(ResultSet rows) throws SQLException {
        if (answer != null && rows.next()) answer.returned().read(rows);
    }
}
