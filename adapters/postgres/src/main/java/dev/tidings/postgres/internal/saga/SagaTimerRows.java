package dev.tidings.postgres.internal.saga;

import dev.tidings.internal.store.SagaStore.Definition;
import dev.tidings.internal.store.SagaStore.Timers;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** The timers of many sagas, with one statement for all. Thread-safe. */
final class SagaTimerRows {

    private static final String READ = "select * from {schema}.saga_timers(?::uuid[])";

    private static final String WAITING = "select * from {schema}.saga_waiting_commands(?, ?)";

    private static final String CHANGE = "select {schema}.saga_change_timers(?::uuid[], ?, ?, ?::timestamptz[])";

    private final String read;
    private final String waiting;
    private final String change;

    SagaTimerRows(Schema schema) {
        this.read = schema.in(READ);
        this.waiting = schema.in(WAITING);
        this.change = schema.in(CHANGE);
    }

    List<Timers> read(Connection transaction, Collection<UUID> ids) throws SQLException {
        try (var statement = transaction.prepareStatement(read)) {
            statement.setArray(1, SqlArrays.of(transaction, "text", ids, id -> id));
            try (var rows = statement.executeQuery()) {
                var all = new ArrayList<Timers>();
                while (rows.next())
                    all.add(new Timers(
                            rows.getObject("id", UUID.class),
                            new Definition(rows.getString("name"), rows.getInt("version")),
                            rows.getLong("revision"),
                            StoredProgress.read(rows.getString("progress")),
                            SqlTimes.instant(rows, "due_at")));
                return all;
            }
        }
    }

    Set<String> waiting(Connection transaction, URI source, Collection<String> messageIds) throws SQLException {
        try (var statement = transaction.prepareStatement(waiting)) {
            statement.setString(1, source.toString());
            statement.setArray(2, SqlArrays.of(transaction, "text", messageIds, id -> id));
            try (var rows = statement.executeQuery()) {
                var all = new HashSet<String>();
                while (rows.next()) all.add(rows.getString(1));
                return all;
            }
        }
    }

    int change(Connection transaction, Collection<Timers> timers) throws SQLException {
        try (var statement = transaction.prepareStatement(change)) {
            statement.setArray(1, SqlArrays.of(transaction, "text", timers, Timers::id));
            statement.setArray(2, SqlArrays.of(transaction, "int8", timers, Timers::revision));
            statement.setArray(
                    3, SqlArrays.of(transaction, "text", timers, each -> StoredProgress.write(each.progress())));
            statement.setArray(4, SqlArrays.of(transaction, "text", timers, each -> {
                var due = each.due();
                return due == null ? null : SqlArrays.time(due);
            }));
            try (var row = statement.executeQuery()) {
                row.next();
                return row.getInt(1);
            }
        }
    }
}
