package dev.tidings.torture.bank;

import dev.tidings.Transaction;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StoredEvent;
import dev.tidings.eventstore.StreamId;
import dev.tidings.torture.ledger.Hop;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;

/** The producers' projection, which lists the transfers of each account. */
final class Statements {

    static final String NAME = "statements";

    /** Part of the reason of a stream that a failing obstacle has parked. The obstacle's id follows. */
    static final String NOT_MENDED = "not mended yet: ";

    /** Together they take longer than PostgreSQL keeps an idle transaction of a projection. */
    private static final int SLOW_EVENTS = 256;

    private static final Duration SLOW = Duration.ofMillis(300);
    private static final Duration BEYOND_THE_LEASE = Duration.ofSeconds(11);

    /** The default of five minutes is longer than the patience of a run. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final DataSource forCounting;

    Statements(DataSource forCounting) {
        this.forCounting = forCounting;
    }

    static StreamId streamOf(String account) {
        return StreamId.of("account", account);
    }

    static List<Obstacle> eventsOf(Obstacle obstacle) {
        return Collections.nCopies(obstacle.kind() == Obstacle.Kind.SLOW ? SLOW_EVENTS : 1, obstacle);
    }

    Projection projection() {
        var projection = Projection.named(NAME)
                .shards(2)
                .on(TransferAccepted.class, Statements::list)
                .on(Obstacle.class, this::overcome);
        return projection.timeout(TIMEOUT);
    }

    private static void list(StoredEvent<? extends TransferAccepted> event, Transaction tx) throws SQLException {
        var data = event.data();
        var entry = new Books.Entry(data.id(), data.from(), data.sequence(), data.amount());
        Books.effect(
                tx.connection(), Hop.PROJECTED, entry, Books.nextVersion(tx.connection(), Hop.PROJECTED, data.from()));
    }

    private void overcome(StoredEvent<? extends Obstacle> event, Transaction tx)
            throws SQLException, InterruptedException {
        var id = event.data().id();
        switch (event.data().kind()) {
            case SLOW -> Thread.sleep(SLOW);
            case HANGING -> {
                if (Books.tries(forCounting, id) == 1) new Semaphore(0).acquireUninterruptibly();
            }
            case FAILING -> {
                if (Books.isMended(tx.connection(), id)) return;
                if (Books.tries(forCounting, id) == 1) Thread.sleep(BEYOND_THE_LEASE);
                throw new IllegalStateException(NOT_MENDED + id);
            }
        }
    }
}
