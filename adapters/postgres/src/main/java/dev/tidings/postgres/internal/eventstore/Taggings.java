package dev.tidings.postgres.internal.eventstore;

import dev.tidings.internal.store.EventLog.Tagging;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Rows of {@code event_tagging}, and the tags that stored events get later. */
record Taggings(Schema schema) {

    /**
     * Marks stay open for a day, which outlasts a rolling update. They open again if other marks have been used since. A
     * type without events needs nothing.
     */
    private static final String BEGIN = """
        insert into {schema}.event_tagging as t (type, marks, is_open)
        select m.type, m.marks, exists (select from {schema}.event_next(array[m.type], 0, 9223372036854775807, 0, 1, 1))
          from unnest(?::text[], ?::text[]) m (type, marks)
            on conflict (type, marks) do update set since = now(), is_open = true
         where exists (select from {schema}.event_tagging o where o.type = t.type and o.since > t.since)""";

    private static final String OPEN = """
        select t.type, t.marks, t.position
          from unnest(?::text[], ?::text[]) m (type, marks) join {schema}.event_tagging t using (type, marks)
         where t.is_open""";

    private static final String ADD = """
        with added as (insert into {schema}.event_tag (tag, position, type)
                       select n.tag, n.position, ? from unnest(?::text[], ?::bigint[]) n (tag, position)
                        order by n.position, n.tag on conflict do nothing)
        update {schema}.event_tagging
           set position = greatest(position, ?), is_open = is_open and not (? and since < now() - interval '1 day')
         where type = ? and marks = ?""";

    int begin(Connection connection, Map<String, String> marks) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(BEGIN))) {
            bind(statement, connection, marks);
            return statement.executeUpdate();
        }
    }

    List<Tagging> open(Connection connection, Map<String, String> marks) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(OPEN))) {
            bind(statement, connection, marks);
            var open = new ArrayList<Tagging>();
            try (var rows = statement.executeQuery()) {
                while (rows.next()) open.add(new Tagging(rows.getString(1), rows.getString(2), rows.getLong(3)));
            }
            return open;
        }
    }

    /** All instances lock the rows in one order. */
    private static void bind(PreparedStatement statement, Connection connection, Map<String, String> marks)
            throws SQLException {
        var sorted = new TreeMap<>(marks).entrySet();
        statement.setArray(1, SqlArrays.of(connection, "text", sorted, Map.Entry::getKey));
        statement.setArray(2, SqlArrays.of(connection, "text", sorted, Map.Entry::getValue));
    }

    int add(Connection connection, Tagging reached, Map<Long, List<String>> tags, boolean isLast) throws SQLException {
        var all = tags.entrySet().stream()
                .flatMap(event -> event.getValue().stream().map(tag -> Map.entry(tag, event.getKey())))
                .toList();
        try (var statement = connection.prepareStatement(schema.in(ADD))) {
            statement.setString(1, reached.type());
            statement.setArray(2, SqlArrays.of(connection, "text", all, Map.Entry::getKey));
            statement.setArray(3, SqlArrays.of(connection, "int8", all, Map.Entry::getValue));
            statement.setLong(4, reached.position());
            statement.setBoolean(5, isLast);
            statement.setString(6, reached.type());
            statement.setString(7, reached.marks());
            return statement.executeUpdate();
        }
    }
}
