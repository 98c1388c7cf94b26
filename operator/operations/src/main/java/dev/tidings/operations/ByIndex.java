package dev.tidings.operations;

import java.sql.SQLException;
import java.util.ArrayList;

/**
 * Runs queries that must follow an index to their limit. With old statistics, or with a value that is far more frequent
 * than the others, the planner would otherwise read and sort a whole table.
 */
public final class ByIndex {

    /** The settings end with the transaction, because a pooler may give the session to another client. */
    private static final String HINTS = """
        select set_config(name, 'off', true)
          from unnest(array['enable_seqscan', 'enable_bitmapscan', 'enable_sort', 'jit']) name""";

    private ByIndex() {}

    /** Queries that share one connection. */
    public interface Reading<T> {
        T from(Service service) throws SQLException;
    }

    public static <T> T read(Service service, Reading<T> reading) throws SQLException {
        var result = new ArrayList<T>(1);
        service.inTransaction(bound -> {
            prefer(bound);
            result.add(reading.from(bound));
            return 0;
        });
        return result.getFirst();
    }

    /** Makes the rest of the running transaction follow indexes. */
    public static void prefer(Service bound) throws SQLException {
        bound.query(HINTS, row -> true);
    }

    /**
     * Returns a query for the distinct values of the first column of an index, as the column {@code value}. Each value
     * costs one look-up, however many rows have it.
     */
    public static String distinct(String table, String column, int limit) {
        return """
            (with recursive seen (value) as (
                 (select {column} from {schema}.{table} order by {column} limit 1)
                 union all
                 select (select t.{column} from {schema}.{table} t where t.{column} > s.value order by t.{column} limit 1)
                   from seen s where s.value is not null)
             select value from seen where value is not null limit {limit})""".replace("{table}", table).replace("{column}", column).replace("{limit}", String.valueOf(limit));
    }
}
