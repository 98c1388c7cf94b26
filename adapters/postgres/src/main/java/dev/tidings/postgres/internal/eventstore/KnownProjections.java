package dev.tidings.postgres.internal.eventstore;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.internal.store.ProjectionLog.Defined;
import dev.tidings.internal.store.ProjectionLog.Known;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads what the database knows of the projections that have run. */
record KnownProjections(Schema schema) {

    /** One row for each definition. A table that was renamed or dropped since is null. */
    private static final String KNOWN = """
        select p.name, p.family, p.shards, p.is_retired, p.former_names, d.types, d.position as defined_at,
               (select max(o.position) from {schema}.event_projection o where o.name = p.name) as position,
               exists (select from {schema}.event_projector o
                        where o.projection = p.name and o.expires_at > clock_timestamp()) as is_running,
               p.views,
               array(select (select t.name from pg_catalog.pg_tables c
                              where c.tablename = split_part(t.name, '.', -1)
                                and c.schemaname || '.' || c.tablename = t.name)
                       from unnest(p.tables) with ordinality t (name, number) order by t.number) as tables
          from {schema}.event_projection p left join {schema}.event_definition d on d.projection = p.name
         where p.shard = 0
         order by p.name, d.number""";

    /** The class of the SQL states for a missing table, right or setting. */
    private static final String NOT_READABLE = "42";

    List<Known> all(Connection connection) throws SQLException {
        var all = new ArrayList<Known>();
        try (var statement = connection.prepareStatement(schema.in(KNOWN));
                var rows = statement.executeQuery()) {
            while (rows.next()) {
                if (all.isEmpty() || !all.getLast().name().equals(rows.getString("name"))) all.add(known(rows));
                if (rows.getArray("types") != null)
                    all.getLast()
                            .definitions()
                            .add(new Defined(Set.of(texts(rows, "types")), rows.getLong("defined_at")));
            }
        }
        return all;
    }

    private static Known known(ResultSet row) throws SQLException {
        var views = texts(row, "views");
        var tables = texts(row, "tables");
        Map<String, String> byView = new HashMap<>();
        for (int i = 0; i < views.length; i++) byView.put(views[i], requireNonNullElse(tables[i], ""));
        return new Known(
                row.getString("name"),
                row.getString("family"),
                Set.of(texts(row, "former_names")),
                row.getInt("shards"),
                byView,
                new ArrayList<>(),
                row.getLong("position"),
                row.getBoolean("is_retired"),
                row.getBoolean("is_running"));
    }

    private static String[] texts(ResultSet row, String column) throws SQLException {
        return (String[]) row.getArray(column).getArray();
    }

    static boolean hasRows(Connection connection, String table) throws SQLException {
        try {
            var quoted = SqlTexts.strings(connection, "select ?::regclass::text", table)
                    .getFirst();
            return !SqlTexts.strings(connection, "select 1 from " + quoted + " limit 1")
                    .isEmpty();
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith(NOT_READABLE)) return false;
            throw e;
        }
    }
}
