package dev.tidings.testkit.memory;

import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The transactions of an in-memory store. Its lock guards the data of all parts. */
final class MemoryDatabase {

    private final InstantSource time;
    private final ReentrantLock lock = new ReentrantLock();
    private final TreeSet<Long> underWay = new TreeSet<>(); // guarded by lock
    private final List<Semaphore> waiting = new ArrayList<>(); // guarded by lock
    private long nextId = 1; // guarded by lock

    MemoryDatabase(InstantSource time) {
        this.time = time;
    }

    Instant now() {
        return time.instant();
    }

    void lock() {
        lock.lock();
    }

    void unlock() {
        lock.unlock();
    }

    <R extends @Nullable Object> R guarded(Supplier<R> work) {
        lock();
        try {
            return work.get();
        } finally {
            unlock();
        }
    }

    void change(Runnable work) {
        guarded(() -> {
            work.run();
            return true;
        });
    }

    /** Returns the id of a transaction that begins to write. */
    long begun() {
        underWay.add(nextId);
        return nextId++;
    }

    void ended(long id) {
        underWay.remove(id);
        somethingEnded();
    }

    /** Wakes all waiting transactions. Each checks its condition again. */
    void somethingEnded() {
        waiting.forEach(Semaphore::release);
        waiting.clear();
    }

    /** Returns the id below which all transactions have ended. */
    long oldestUnderWay() {
        return underWay.isEmpty() ? nextId : underWay.first();
    }

    /** Returns the id of the next transaction. */
    long nextId() {
        return nextId;
    }

    /**
     * Waits until any transaction ends. Releases the caller's lock meanwhile. Each caller waits for its own permit, so
     * that a dead process never takes another's.
     */
    void awaitAnEnd() throws SQLException {
        var ended = new Semaphore(0);
        waiting.add(ended);
        int holds = lock.getHoldCount();
        for (int i = 0; i < holds; i++) lock.unlock();
        try {
            ended.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for another transaction", "57014", e);
        } finally {
            for (int i = 0; i < holds; i++) lock.lock();
            waiting.remove(ended);
        }
    }
}
