package dev.tidings.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * Counts the pages of a schema's tables and indexes that one session reads, even inside functions. Dead index entries
 * count too, because each leads to a page of its table.
 *
 * <p>Leases on lanes are left out. They do not grow, but each renewal leaves dead versions while any transaction is
 * open, and a claim reads them 64 times.
 *
 * <p>The pool must have one connection, because only a session's own counts are up to date.
 */
final class PageCount {

    /** Makes the session publish its counts when it is idle, and not only once a second. */
    private static final String FLUSH = "select pg_stat_force_next_flush()";

    private static final String PAGES = """
        select coalesce(sum(pg_stat_get_blocks_fetched(c.oid)), 0)::bigint
          from pg_class c
          join pg_namespace n on n.oid = c.relnamespace
         where n.nspname = ? and c.relkind in ('r', 'i') and c.relname not in ('outbox_lane', 'outbox_lane_pkey')""";

    private final DataSource pool;
    private final String schema;

    PageCount(DataSource pool, String schema) {
        this.pool = pool;
        this.schema = schema;
    }

    interface Work {
        void run() throws Exception;
    }

    long of(Work work) throws Exception {
        long before = counted();
        work.run();
        return counted() - before;
    }

    private long counted() throws SQLException {
        try (var connection = pool.getConnection()) {
            flush(connection);
            try (var statement = connection.prepareStatement(PAGES)) {
                statement.setString(1, schema);
                try (var row = statement.executeQuery()) {
                    row.next();
                    return row.getLong(1);
                }
            }
        }
    }

    private static void flush(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(FLUSH);
        }
    }
}
