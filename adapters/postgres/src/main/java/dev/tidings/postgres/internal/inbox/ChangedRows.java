package dev.tidings.postgres.internal.inbox;

import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Counts the rows that a session has changed in the tables of the application. A lock on a row does not count, and neither
 * does an update that finds none. The count may include earlier transactions, so only a difference within one transaction
 * has a meaning. Thread-safe.
 */
final class ChangedRows {

    private static final String SUM = """
        select coalesce(sum(pg_stat_get_xact_tuples_inserted(oid) + pg_stat_get_xact_tuples_updated(oid)
                            + pg_stat_get_xact_tuples_deleted(oid)), 0)::bigint as changed_rows""";

    /** Lower ids belong to PostgreSQL itself. */
    private static final String OF_APPLICATION = """
         from pg_catalog.pg_class
        where oid >= 16384 and relkind = 'r' and relpersistence <> 't'
          and not (relnamespace = (select relnamespace from pg_catalog.pg_class where oid = '{schema}.saga'::regclass)
                   and relname ~ '^(outbox|inbox|archive|saga|service|queue|operator|message_history)(_|$)')""";

    /** Its parameter is the result of {@link #tables}. Each command needs this count, and the catalogue is slow. */
    static final String IN_KNOWN_TABLES = SUM + " from unnest(?::text::oid[]) known (oid)";

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(10);

    private final String tables;
    private final String inAllTables;
    private volatile @Nullable Known known;

    private record Known(String ids, long at) {}

    ChangedRows(Schema schema) {
        this.tables = schema.in("select coalesce(array_agg(oid), '{}')::text" + OF_APPLICATION);
        this.inAllTables = schema.in(SUM + OF_APPLICATION);
    }

    /** Returns the ids of the tables as an array. A table that is missing only makes the first count lower. */
    String tables(Connection transaction) throws SQLException {
        var last = known;
        if (last == null || System.nanoTime() - last.at() > BETWEEN_LOOKS.toNanos()) {
            last = new Known(SqlTexts.strings(transaction, tables).getFirst(), System.nanoTime());
            known = last;
        }
        return last.ids();
    }

    long inAllTables(Connection transaction) throws SQLException {
        return Long.parseLong(SqlTexts.strings(transaction, inAllTables).getFirst());
    }
}
