package dev.tidings.postgres.internal.outbox;

import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.store.OutboxSignal;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.Sessions;
import dev.tidings.spi.Environment;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signals between instances by LISTEN and NOTIFY. The sender never uses an application's transaction, because
 * PostgreSQL commits notifying transactions one after the other. The payload has the bits of the lanes as a hexadecimal
 * number. A notification without one is for all lanes.
 *
 * <p>A listener needs a session of its own, and a pooler in transaction mode gives sessions to other clients. So an
 * instance behind a pooler listens only if it has direct connections. A relay that stands by does not listen either,
 * because each notification costs each listener a transaction.
 */
public final class PostgresSignal implements OutboxSignal {

    private static final Logger log = LoggerFactory.getLogger(OutboxSignal.class);

    /**
     * A notification may be lost, so the commit does not wait for the disk. Selects whether a lane is free; its lease is
     * searched backwards, as in {@code outbox_claim_new}. The cast cuts a long channel as LISTEN does.
     */
    private static final String NOTIFY = """
        select (select expires_at < clock_timestamp() from {schema}.outbox_lane
                 where lane between ? and ? order by lane desc limit 1),
               set_config('synchronous_commit', 'off', true), pg_notify(?::name, ?)""";

    /** A busy relay polls more often than this anyway. */
    private static final Duration FURTHEST_APART = Duration.ofMillis(100);

    private static final int PAUSES_PER_DELAY = 5;
    private static final Duration UNTIL_WOKEN = Duration.ofHours(1);

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);
    private static final Duration LONGEST_AFTER_FAILURE = Duration.ofSeconds(5);
    private static final Duration ASKS_EVERY = Duration.ofSeconds(30);

    private static final long ALL_LANES = -1;

    private static final int LISTENS_AT_A_TIME_MILLIS = 200;

    private final Database database;
    private final @Nullable Database direct;
    private final String channel;
    private final String notify;
    private final Environment environment;
    private final Semaphore wanted = new Semaphore(0);
    private final AtomicLong wantedLanes = new AtomicLong();
    private final AtomicBoolean wantsNoLanes = new AtomicBoolean();

    /** @param direct connections only for listening; null to listen on connections of the pool */
    public PostgresSignal(Database database, @Nullable Database direct, Schema schema, Environment environment) {
        this.environment = environment;
        this.database = database;
        this.direct = direct;
        this.channel = schema.name() + "_outbox";
        this.notify = schema.in(NOTIFY);
    }

    @Override
    public void send(long lanes) {
        if (lanes == 0) wantsNoLanes.set(true);
        else wantedLanes.accumulateAndGet(lanes, (some, more) -> some | more);
        if (wanted.availablePermits() == 0) wanted.release();
    }

    @Override
    public Listening listen(LongConsumer heard) {
        var listener = new Listener(heard);
        var sender = BackgroundTask.of("tidings-signal-sender", environment, pauses(), new Sender(listener));
        listener.task.start();
        sender.start();
        return new Listening() {
            @Override
            public void standBy(boolean standsBy) {
                if (listener.standsBy.getAndSet(standsBy) && !standsBy) listener.task.wake();
            }

            @Override
            public void close() {
                listener.task.stop();
                sender.stop();
                wanted.release();
                endInTime(listener.task);
                endInTime(sender);
            }
        };
    }

    private static FailurePauses pauses() {
        return new FailurePauses(AFTER_FAILURE, LONGEST_AFTER_FAILURE);
    }

    /** Waits for a task to end by itself, because an interrupt would close its connection. */
    private static void endInTime(BackgroundTask task) {
        try {
            if (!task.awaitEnd(Duration.ofMillis(3L * LISTENS_AT_A_TIME_MILLIS))) task.interrupt();
        } catch (InterruptedException e) {
            task.interrupt();
            Thread.currentThread().interrupt();
        }
    }

    private final class Sender implements BackgroundTask.Pass {
        private final Listener listener;
        private long quickest = Long.MAX_VALUE;

        Sender(Listener listener) {
            this.listener = listener;
        }

        /** Pauses longer after a notification that was slower than usual, so that a busy database gets fewer. */
        @Override
        public Duration run() throws SQLException, InterruptedException {
            wanted.acquire();
            wanted.drainPermits();
            if (wantedLanes.get() == 0 && !wantsNoLanes.get()) return Duration.ZERO;
            long began = environment.nanoTime();
            sendWanted();
            long took = environment.nanoTime() - began;
            quickest = Math.min(quickest, took);
            return Duration.ofNanos(Math.min(took + PAUSES_PER_DELAY * (took - quickest), FURTHEST_APART.toNanos()));
        }

        /** Sends the signals of the last commits, and of a relay that leaves. */
        @Override
        public void end(boolean interrupted) {
            try {
                if (!interrupted) sendWanted();
            } catch (SQLException | RuntimeException e) {
                log.debug("the last signal is lost: {}", e.toString());
            }
        }

        private void sendWanted() throws SQLException {
            long lanes = wantedLanes.getAndSet(0);
            if (lanes != 0 && notifyOf(lanes) && listener.standsBy.get()) listener.heard.accept(0);
            if (wantsNoLanes.getAndSet(false)) notifyOf(0);
        }

        /** Returns whether the first of the lanes has no owner. */
        private boolean notifyOf(long lanes) throws SQLException {
            return database.call(connection -> {
                try (var statement = connection.prepareStatement(notify)) {
                    statement.setInt(1, Long.numberOfTrailingZeros(lanes));
                    statement.setInt(2, Long.numberOfTrailingZeros(lanes));
                    statement.setString(3, channel);
                    statement.setString(4, Long.toHexString(lanes));
                    try (var row = statement.executeQuery()) {
                        return row.next() && row.getBoolean(1);
                    }
                }
            });
        }
    }

    /** Listens to the signals of other instances. Behind a pooler the listener ends, and the sender continues. */
    private final class Listener {

        private final LongConsumer heard;
        private final AtomicBoolean standsBy = new AtomicBoolean();
        private final FailurePauses pauses = pauses();
        private final BackgroundTask task =
                BackgroundTask.of("tidings-signal-listener", environment, pauses, this::hear);

        Listener(LongConsumer heard) {
            this.heard = heard;
        }

        private Duration hear() throws SQLException {
            if (standsBy.get()) return UNTIL_WOKEN;
            if (direct != null) direct.borrow(connection -> listen(connection, Long.MAX_VALUE));
            else database.borrow(this::hearOnPooled);
            return Duration.ZERO;
        }

        private boolean hearOnPooled(Connection connection) throws SQLException {
            if (Sessions.isSession(connection))
                return listen(connection, database.longestLoan().toNanos());
            log.warn(
                    "connections to the database go through a pooler, so this instance cannot listen to others and finds"
                            + " their messages by polling, within a second. To let it listen, configure direct"
                            + " connections with PostgresStore.listeningOn(…) or tidings.store.listen-url; channel={}",
                    channel);
            task.stop();
            return false;
        }

        private boolean listen(Connection connection, long nanos) throws SQLException {
            try (var statement = connection.createStatement()) {
                statement.execute("listen " + channel);
            }
            heard.accept(ALL_LANES); // earlier signals may be lost
            try {
                listenOn(connection, nanos);
                return true;
            } finally {
                stopListening(connection);
            }
        }

        private void listenOn(Connection connection, long nanos) throws SQLException {
            var notified = connection.unwrap(PGConnection.class);
            long began = environment.nanoTime();
            long asked = began;
            while (!task.isStopping() && !standsBy.get() && environment.nanoTime() - began < nanos) {
                var notifications = notified.getNotifications(LISTENS_AT_A_TIME_MILLIS);
                pauses.over(); // a direct listener's pass ends only with a failure
                if (notifications != null) for (var each : notifications) heard.accept(lanesOf(each));
                // A firewall may drop a connection silently.
                if (environment.nanoTime() - asked > ASKS_EVERY.toNanos()) {
                    if (!connection.isValid(5))
                        throw new SQLException("the listening connection does not answer", "08006");
                    asked = environment.nanoTime();
                }
            }
        }
    }

    private static long lanesOf(PGNotification notification) {
        try {
            return Long.parseUnsignedLong(notification.getParameter(), 16);
        } catch (NumberFormatException e) {
            return ALL_LANES;
        }
    }

    /** Another borrower may get this connection from the pool. */
    private void stopListening(Connection connection) {
        try (var statement = connection.createStatement()) {
            statement.execute("unlisten " + channel);
        } catch (SQLException e) {
            log.debug("the listening connection is gone: {}", e.toString());
        }
    }
}
