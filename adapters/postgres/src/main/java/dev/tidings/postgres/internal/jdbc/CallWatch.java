package dev.tidings.postgres.internal.jdbc;

import dev.tidings.postgres.PostgresStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the connections of calls that take too long. It is cheaper than a timeout on the socket, which sets a timer for
 * each answer. Its thread ends when there are no calls.
 *
 * <p>It counts its own looks instead of the time. So a pause of the whole process ends no call. Thread-safe.
 */
final class CallWatch {

    private static final Logger log = LoggerFactory.getLogger(PostgresStore.class);

    private final Duration betweenLooks;
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean watching = new AtomicBoolean();

    CallWatch(Duration betweenLooks) {
        this.betweenLooks = betweenLooks;
    }

    /** @param session the driver's own connection, which the pool gives to nobody else before the call ends */
    Call begin(Connection session, Duration timeout) {
        var call = new Call(session, timeout.toMillis() / betweenLooks.toMillis());
        calls.add(call);
        if (!watching.get() && watching.compareAndSet(false, true)) start();
        return call;
    }

    private void start() {
        try {
            onOwnThread(this::watch);
        } catch (OutOfMemoryError e) {
            watching.set(false); // the next call tries again
            log.warn("cannot start the thread that ends silent calls: {}", e.toString());
        }
    }

    /** Silent calls can occupy all carriers of virtual threads. */
    private static void onOwnThread(Runnable task) {
        Thread.ofPlatform()
                .name("tidings-database-watch")
                .daemon()
                .inheritInheritableThreadLocals(false)
                .start(task);
    }

    private void watch() {
        try {
            do {
                LockSupport.parkNanos(betweenLooks.toNanos());
                for (var call : calls) call.look();
            } while (!calls.isEmpty());
        } finally {
            watching.set(false);
            if (!calls.isEmpty() && watching.compareAndSet(false, true)) start();
        }
    }

    /** A call that is watched. Whoever removes it from the calls decides whether it was in time. */
    final class Call {

        private final Connection session;
        private long looksLeft; // only the watching thread counts

        private Call(Connection session, long looks) {
            this.session = session;
            this.looksLeft = looks;
        }

        private void look() {
            // Closing an encrypted connection can block.
            if (looksLeft-- == 0 && calls.remove(this)) onOwnThread(this::abort);
        }

        /** Returns false if the call was too late. Its connection is then closed. */
        boolean end() {
            if (calls.remove(this)) return true;
            abort();
            return false;
        }

        private void abort() {
            try {
                session.abort(Runnable::run);
            } catch (SQLException e) {
                log.warn("cannot close a silent connection: {}", e.toString());
            }
        }
    }
}
