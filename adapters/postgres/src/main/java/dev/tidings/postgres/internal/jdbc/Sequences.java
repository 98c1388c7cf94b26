package dev.tidings.postgres.internal.jdbc;

import dev.tidings.postgres.PostgresStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the sequences ahead of their tables. Ids and positions decide the order of messages, and a move or a restore
 * can leave a sequence behind. Thread-safe.
 */
public final class Sequences {

    private static final Logger log = LoggerFactory.getLogger(PostgresStore.class);

    private static final String SERVER = KnownServers.in("select {server}");

    private static final String RAISE = "select {schema}.store_raise_sequences()";

    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(10);

    private final Schema schema;
    private final Set<PGConnection> seen = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private volatile boolean isWatching;
    private volatile long checkedServer;
    private volatile long checkedAt;

    public Sequences(Schema schema) {
        this.schema = schema;
    }

    /** Turns the checks on. A store that runs no service leaves the sequences alone. */
    public void watch() {
        isWatching = true;
    }

    /** Checks the sequences if this connection is the first to another server. Asks each connection only once. */
    public void beforeDrawing(Connection connection) throws SQLException {
        var session = isWatching ? Sessions.of(connection) : null;
        if (session == null || seen.contains(session)) return;
        checkIfAnother(connection);
        seen.add(session);
    }

    /** Checks the sequences, unless the last check ran on the same server. */
    public void checkIfAnother(Connection connection) throws SQLException {
        long server = Long.parseLong(SqlTexts.strings(connection, SERVER).getFirst());
        if (server != checkedServer) check(connection, server);
    }

    /**
     * Checks the sequences on another server, and every ten seconds. This finds changes that bring no new connection:
     * a move behind a pooler, or a restore into the same database.
     */
    public void nowAndThen(Connection connection, long server) throws SQLException {
        if (isWatching && (server != checkedServer || System.nanoTime() - checkedAt >= BETWEEN_CHECKS.toNanos()))
            check(connection, server);
    }

    private void check(Connection connection, long server) throws SQLException {
        var raised = SqlTexts.strings(connection, schema.in(RAISE));
        if (!raised.isEmpty())
            log.warn(
                    "raised sequences that were behind their tables, as after a move or a restore: schema={} sequences={}",
                    schema.name(),
                    raised);
        checkedAt = System.nanoTime();
        checkedServer = server;
    }
}
