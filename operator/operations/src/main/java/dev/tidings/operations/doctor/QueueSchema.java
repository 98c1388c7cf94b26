package dev.tidings.operations.doctor;

import dev.tidings.operations.Service;
import dev.tidings.operations.flow.Depth;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

/** The tables of the queues in one database. */
public final class QueueSchema {

    /** Reads the catalogue itself, so that a missing right does not hide the queues. */
    private static final String SCHEMAS = """
        select n.nspname, has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select')
          from pg_proc p join pg_namespace n on n.oid = p.pronamespace
               join pg_class c on c.relnamespace = n.oid and c.relname = 'moved'
         where p.proname = 'broker_version' and n.nspname ~ '^[a-z_][a-z0-9_]*$'
         order by 1""";

    /** A temporary queue ends with its instance, so it needs no operator. */
    private static final String QUEUES = """
        select d.name, d.waiting, d.consumers, (extract(epoch from d.age) * 1000)::bigint, coalesce(b.routes, '')
          from {schema}.depths() d join {schema}.queue q using (name)
               left join (select queue, string_agg(exchange || ':' || pattern, ', ' order by exchange, pattern) as routes
                            from {schema}.binding group by queue) b on b.queue = q.id
         where not d.is_temporary order by d.name""";

    private final DataSource database;
    private final String name;

    QueueSchema(DataSource database, String name) {
        this.database = database;
        this.name = name;
    }

    /** @param bindings as text; empty if it has none */
    record Queue(String name, Depth depth, String bindings) {}

    record Snapshot(String holder, long transactions) {}

    /** Returns the names of the schemas with queues, unless these have moved to another broker. */
    public static List<String> namesIn(DataSource database) throws SQLException {
        var names = new ArrayList<String>();
        for (var each : query(database, SCHEMAS, row -> Map.entry(row.getString(1), row.getBoolean(2))))
            if (!each.getValue()
                    || query(database, "select from " + each.getKey() + ".moved", row -> true)
                            .isEmpty()) names.add(each.getKey());
        return names;
    }

    List<Queue> queues() throws SQLException {
        return query(database, in(QUEUES), QueueSchema::queue);
    }

    private static Queue queue(ResultSet row) throws SQLException {
        var age = row.getObject(4) == null ? null : Duration.ofMillis(Math.max(0, row.getLong(4)));
        return new Queue(row.getString(1), new Depth(true, row.getLong(2), row.getInt(3), age), row.getString(5));
    }

    /** Returns at most one. */
    List<Snapshot> oldSnapshots() throws SQLException {
        return query(
                database,
                in("select holder, transactions from {schema}.old_snapshot()"),
                row -> new Snapshot(row.getString(1), row.getLong(2)));
    }

    private String in(String sql) {
        return sql.replace("{schema}", name);
    }

    private static <T> List<T> query(DataSource database, String sql, Service.Row<T> row) throws SQLException {
        try (var connection = database.getConnection();
                var statement = connection.prepareStatement(sql);
                var rows = statement.executeQuery()) {
            var all = new ArrayList<T>();
            while (rows.next()) all.add(row.read(rows));
            return all;
        }
    }
}
