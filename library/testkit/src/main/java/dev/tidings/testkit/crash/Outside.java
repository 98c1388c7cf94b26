package dev.tidings.testkit.crash;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Calls from simulated threads to a real database. During a call, no other thread runs and no simulated time passes, so
 * that the schedule does not depend on the call's duration. Only a call that waits for a lock of the same schedule stays
 * open while other threads run.
 *
 * <p>For the thread that runs the simulation, and for the simulated threads.
 */
final class Outside {

    private static final int LOOKS_FOR_LOCKS_EVERY_MILLIS = 5;

    private static final Executor WORKERS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("tidings-outside-", 0).factory());

    private final Locks locks;
    private final List<Call<?>> calls = new ArrayList<>(); // in the order of their start
    private final List<Runnable> orders = new ArrayList<>();
    private boolean changed;

    Outside(Locks locks) {
        this.locks = locks;
    }

    /** Knows which sessions wait for others. */
    interface Locks {
        boolean isBlocked(int session) throws SQLException;
    }

    /** @param session the session of the statement; null if the call never waits for a lock */
    <R extends @Nullable Object> R call(@Nullable Integer session, Callable<R> work) throws Exception {
        return call(session, work, () -> {});
    }

    /** @param then runs after a success, before any simulated thread continues */
    <R extends @Nullable Object> R call(@Nullable Integer session, Callable<R> work, Runnable then) throws Exception {
        if (!Thread.currentThread().isVirtual()) return work.call();
        var call = new Call<>(session, work, then);
        calls.add(call);
        changed = true;
        return call.answer();
    }

    /** Runs the work before any thread continues. A dying process cannot wait for it. */
    void order(Runnable work) {
        orders.add(work);
        changed = true;
    }

    /** Waits until all calls have returned, except those that wait for a lock. */
    void settle() {
        if (!changed) return;
        changed = false;
        while (!orders.isEmpty()) orders.removeFirst().run();
        calls.forEach(Call::begin);
        try {
            while (!areBack()) awaitOne();
        } catch (SQLException | InterruptedException e) {
            throw new IllegalStateException("cannot read the locks of the database", e);
        }
        for (var call : List.copyOf(calls))
            if (call.isBack()) {
                calls.remove(call);
                changed = true; // calls that waited for its lock may return soon
                call.hand();
            }
    }

    /** A call that returns during this check may have freed a lock. It counts as away until the next check. */
    private boolean areBack() throws SQLException {
        for (var call : away()) if (!call.hasWaited() || !call.isBlocked()) return false;
        return true;
    }

    private List<Call<?>> away() {
        return calls.stream().filter(call -> !call.isBack()).toList();
    }

    @SuppressWarnings("WaitNotInLoop") // the caller loops
    private synchronized void awaitOne() throws InterruptedException {
        var away = away();
        if (away.isEmpty()) return;
        wait(LOOKS_FOR_LOCKS_EVERY_MILLIS);
        away.forEach(Call::waited);
    }

    private synchronized void cameBack() {
        notifyAll();
    }

    /** The call of one thread. */
    private final class Call<R extends @Nullable Object> {

        private final @Nullable Integer session;
        private final Callable<R> work;
        private final Runnable then;
        private final CompletableFuture<Boolean> handed = new CompletableFuture<>();
        private @Nullable R answer;
        private @Nullable Throwable failure;
        private volatile boolean back;
        private boolean begun;
        private boolean waited;

        private Call(@Nullable Integer session, Callable<R> work, Runnable then) {
            this.session = session;
            this.work = work;
            this.then = then;
        }

        void begin() {
            if (begun) return;
            begun = true;
            if (session == null) run();
            else WORKERS.execute(this::run);
        }

        private void run() {
            try {
                answer = work.call();
            } catch (Throwable e) {
                failure = e;
            }
            back = true;
            cameBack();
        }

        boolean isBack() {
            return back;
        }

        void waited() {
            waited = true;
        }

        boolean hasWaited() {
            return waited;
        }

        boolean isBlocked() throws SQLException {
            return session != null && locks.isBlocked(session);
        }

        void hand() {
            if (failure == null) then.run();
            handed.complete(true);
        }

        /** Waits without interruption, because each call returns. */
        @SuppressWarnings("NullAway") // null only if R is nullable
        R answer() throws Exception {
            handed.join();
            if (failure instanceof Error error) throw error;
            if (failure != null) throw (Exception) failure;
            return answer;
        }
    }
}
