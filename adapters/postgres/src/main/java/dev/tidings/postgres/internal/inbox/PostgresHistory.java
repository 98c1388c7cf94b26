package dev.tidings.postgres.internal.inbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.MessageHistory;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.postgres.internal.jdbc.StoredText;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rows of {@code message_history}. */
public final class PostgresHistory implements MessageHistory {

    private static final String ADD = """
        insert into {schema}.message_history
               (day, at, message_id, correlation_id, causation_id, type, subject, event, place, attempt, detail)
        select (extract(epoch from e.at)::bigint / 86400) % 8, e.*
          from unnest(?::timestamptz[], ?::text[], ?::text[], ?::text[], ?::text[], ?::text[], ?::text[], ?::text[], ?::int[],
                      ?::text[])
               e(at, message_id, correlation_id, causation_id, type, subject, event, place, attempt, detail)""";

    /** A union, because each of the three columns has an index of its own. */
    private static final String FIND = """
        select * from (
            select * from {schema}.message_history where message_id = any(?)
            union select * from {schema}.message_history where correlation_id = any(?)
            union select * from {schema}.message_history where subject = any(?)) found
         order by at, attempt limit ?""";

    private static final String FORGET = "select {schema}.message_history_forget()";

    private final Database database;
    private final Schema schema;

    public PostgresHistory(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    @Override
    public void add(List<Entry> entries) {
        database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(ADD))) {
                int i = 0;
                statement.setArray(++i, SqlArrays.of(connection, "text", entries, each -> SqlArrays.time(each.at())));
                statement.setArray(++i, text(connection, entries, Entry::messageId));
                statement.setArray(++i, text(connection, entries, Entry::correlationId));
                statement.setArray(++i, text(connection, entries, Entry::causationId));
                statement.setArray(++i, text(connection, entries, Entry::type));
                statement.setArray(++i, text(connection, entries, Entry::subject));
                statement.setArray(
                        ++i, text(connection, entries, each -> each.event().name()));
                statement.setArray(++i, text(connection, entries, Entry::place));
                statement.setArray(++i, SqlArrays.of(connection, "int4", entries, Entry::attempt));
                statement.setArray(++i, text(connection, entries, Entry::detail));
                return statement.executeUpdate();
            }
        });
    }

    private interface Text {
        @Nullable
        String of(Entry entry);
    }

    /** Replaces characters that PostgreSQL cannot store. Messages of other programs may have them. */
    private static Array text(Connection connection, List<Entry> entries, Text column) throws SQLException {
        return SqlArrays.of(connection, "text", entries, entry -> {
            var value = column.of(entry);
            return value == null ? null : StoredText.of(value);
        });
    }

    @Override
    public List<Entry> find(Collection<String> ids, int limit) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(FIND))) {
                for (int i = 1; i <= 3; i++) statement.setArray(i, SqlArrays.of(connection, "text", ids, id -> id));
                statement.setInt(4, limit);
                var found = new ArrayList<Entry>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) found.add(entry(rows));
                }
                return found;
            }
        });
    }

    public static Entry entry(ResultSet row) throws SQLException {
        return new Entry(
                requireNonNull(SqlTimes.instant(row, "at")),
                row.getString("message_id"),
                row.getString("correlation_id"),
                row.getString("causation_id"),
                row.getString("type"),
                row.getString("subject"),
                Event.valueOf(row.getString("event")),
                row.getString("place"),
                row.getInt("attempt"),
                row.getString("detail"));
    }

    @Override
    public void forget() {
        database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(FORGET))) {
                return statement.execute();
            }
        });
    }
}
