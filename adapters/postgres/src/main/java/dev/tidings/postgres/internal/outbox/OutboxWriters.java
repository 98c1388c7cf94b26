package dev.tidings.postgres.internal.outbox;

import dev.tidings.internal.store.OutboxRecords.Position;
import dev.tidings.postgres.internal.jdbc.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * The open transactions that write to the outbox. The relay searches for a missing id until all older transactions have
 * ended. One forgotten transaction would keep it searching, across more and more deleted rows. But only a transaction
 * with a lock on the table can bring a missing row, because the insert takes this lock before it draws the id. Thread-safe.
 */
final class OutboxWriters {

    /**
     * Selects the lowest transaction id of the writers; null without writers. The view is not read at one instant, so a
     * writer that shows no id counts as 0.
     *
     * <p>It widens the ids to 64 bits without {@code age()}. That function keeps the next id from its first call in a
     * transaction, and a claim in the same transaction would then report an {@code xmax} from before its snapshot.
     */
    private static final String OLDEST = """
        with locks as materialized (
            select virtualtransaction, transactionid, relation from pg_locks
             where granted and (locktype = 'transactionid' and mode = 'ExclusiveLock'
                   or relation = '{schema}.outbox'::regclass and mode = 'RowExclusiveLock'
                      and database = (select oid from pg_database where datname = current_database())))
        select min(coalesce(s.xmax + (((id.transactionid::text::bigint - s.xmax) << 32) >> 32), 0))
          from locks writer
          left join locks id on id.virtualtransaction = writer.virtualtransaction and id.relation is null
         cross join (select pg_snapshot_xmax(pg_current_snapshot())::text::bigint as xmax) s
         where writer.relation is not null""";

    /** Missing ids are cheap to ask for, and reading all locks of the server is not. */
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private final String oldest;
    private volatile boolean sawOpenTransaction;
    private volatile long lookedAt = System.nanoTime() - BETWEEN_LOOKS.toNanos();

    OutboxWriters(Schema schema) {
        this.oldest = schema.in(OLDEST);
    }

    /**
     * Returns an id below which no open transaction has written to the outbox, or 0 if a look is not worth it. The result
     * holds only for the claim that follows: a writer that has ended before this look is visible to that claim.
     */
    long oldestBefore(Connection connection, List<Position> claim) throws SQLException {
        if (!sawOpenTransaction || !isWorthIt(claim)) return 0;
        lookedAt = System.nanoTime();
        try (var statement = connection.prepareStatement(oldest);
                var row = statement.executeQuery()) {
            row.next();
            long id = row.getLong(1);
            return row.wasNull() ? Long.MAX_VALUE : id;
        }
    }

    private boolean isWorthIt(List<Position> claim) {
        boolean isDue = System.nanoTime() - lookedAt >= BETWEEN_LOOKS.toNanos();
        for (var position : claim) if (position.sweep().to() > 0 || (isDue && position.looksBelow())) return true;
        return false;
    }

    /** Notes the limits of a claim's snapshot. */
    void saw(long xmin, long xmax) {
        sawOpenTransaction = xmin < xmax;
    }
}
