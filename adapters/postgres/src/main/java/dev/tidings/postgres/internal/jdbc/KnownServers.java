package dev.tidings.postgres.internal.jdbc;

import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The server on which each reader has built its position. Another server may lack the last commits, and draw their ids
 * again. So may the same server after a crash. Thread-safe.
 *
 * @param <K> identifies a reader
 */
public final class KnownServers<K> {

    /**
     * Identifies one database in one run of one server, by the microsecond of its start. After the crash of a session, PostgreSQL
     * recovers without a new start, but it resets its statistics. A subquery runs once, not for each row.
     */
    private static final String SERVER = """
        (select (extract(epoch from greatest(pg_postmaster_start_time(), pg_stat_get_bgwriter_stat_reset_time())) * 1000000)::bigint
                + oid::bigint from pg_database where datname = current_database())""";

    /** The SQL state of a lost connection, so that callers take the change for an outage. */
    private static final String CONNECTION_FAILURE = "08006";

    private final Map<K, Long> known = new ConcurrentHashMap<>();

    /** Replaces {@code {server}} by an expression for the server that runs the statement. */
    public static String in(String sql) {
        return sql.replace("{server}", SERVER);
    }

    /** Returns null if the reader has read nothing yet. */
    public @Nullable Long of(K reader) {
        return known.get(reader);
    }

    public boolean isAnother(K reader, long server) {
        var before = known.get(reader);
        return before != null && before != server;
    }

    /** @throws SQLException once for each change of the server; the reader must then forget its position */
    public void arriveAt(K reader, long server) throws SQLException {
        var before = known.put(reader, server);
        if (before != null && before != server)
            throw new SQLRecoverableException(
                    "the database is another server now, or has restarted; reading the positions again",
                    CONNECTION_FAILURE);
    }
}
