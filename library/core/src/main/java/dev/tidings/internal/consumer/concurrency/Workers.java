package dev.tidings.internal.consumer.concurrency;

import dev.tidings.internal.background.FaultLog;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the items of a {@link FairQueue} on one virtual thread for each of its places, at most.
 *
 * <p>A thread that takes an item starts another thread if more items wait, and ends when none is left. Quick work
 * therefore needs few threads, and an item that blocks does not hold up others. The queue has no bound here; the
 * prefetch of the broker limits it.
 */
public final class Workers<T> {

    private static final Logger log = LoggerFactory.getLogger(Workers.class);

    private final String name;
    private final Environment environment;
    private final int limit;
    private final Consumer<T> work;
    private final ThreadFactory threads;
    private final FairQueue<T> waiting;
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicBoolean starting = new AtomicBoolean();
    private final Set<Worker<T>> alive = ConcurrentHashMap.newKeySet();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition idle = lock.newCondition();

    /** A thread and its current item. */
    private static final class Worker<T> {

        private final Thread thread = Thread.currentThread();
        private volatile @Nullable T item;
    }

    public Workers(String name, FairQueue<T> waiting, Consumer<T> work, Environment environment) {
        this(
                name,
                waiting,
                work,
                environment,
                Thread.ofVirtual().name(name + "-", 0).factory());
    }

    Workers(String name, FairQueue<T> waiting, Consumer<T> work, Environment environment, ThreadFactory threads) {
        this.name = name;
        this.environment = environment;
        this.limit = waiting.places();
        this.work = work;
        this.waiting = waiting;
        this.threads = threads;
    }

    public void submit(T item) {
        waiting.add(item);
        startOne();
    }

    /** Starts a thread if a waiting item has a place by now. The places of returned items also depend on the time. */
    public void lookAgain() {
        startOne();
    }

    /** Takes up to {@code atMost} waiting fresh items, for a batch. */
    public List<T> takeFresh(int atMost) {
        return waiting.takeFresh(atMost);
    }

    /** Takes all waiting items that have come back for a retry. */
    public List<T> takeReturned() {
        return waiting.takeReturned();
    }

    /** Takes all waiting items. No thread will handle them. */
    public List<T> drainWaiting() {
        return waiting.drain();
    }

    /** Returns the number of running threads. */
    public int busy() {
        return running.get();
    }

    /** Returns the current items, then the fresh ones that wait. */
    public List<T> unfinished() {
        var items = new ArrayList<T>();
        for (var worker : alive) add(items, worker.item);
        items.addAll(waiting.peekFresh());
        return items;
    }

    private static <T> void add(List<T> items, @Nullable T item) {
        if (item != null) items.add(item);
    }

    public boolean awaitIdle(Duration timeout) {
        long left = timeout.toNanos();
        lock.lock();
        try {
            while (running.get() > 0 && left > 0) left = environment.awaitNanos(idle, left);
            return running.get() == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lock.unlock();
        }
    }

    public void interrupt() {
        for (var worker : alive) worker.thread.interrupt();
    }

    private void workUntilEmpty() {
        var worker = new Worker<T>();
        try {
            alive.add(worker);
        } catch (Throwable e) { // out of memory: the next item starts another thread
            leavePlace();
            throw e;
        } finally {
            starting.set(false);
        }
        try {
            do {
                for (var item = waiting.poll(); item != null; item = waiting.poll()) {
                    startNext();
                    worker.item = item;
                    run(item);
                }
                leavePlace();
                // An item may have arrived after the last poll and found no free place.
            } while (waiting.hasNext() && claimPlace());
        } finally {
            alive.remove(worker);
        }
    }

    /**
     * Starts another thread, because the current item may block. If that fails, this thread takes the next item itself.
     */
    @SuppressWarnings("CatchingUnchecked") // an Error must cost neither a place nor the item
    private void startNext() {
        try {
            startOne();
        } catch (Throwable e) {
            FaultLog.tell(() -> log.warn("cannot start another thread, queue={}: {}", name, e.toString()));
        }
    }

    @SuppressWarnings("CatchingUnchecked") // an Error must not cost a place
    private void run(T item) {
        Thread.interrupted(); // an interrupt may be left over from the last handler
        try {
            work.accept(item);
        } catch (Throwable e) {
            FaultLog.tell(() -> log.error("internal error; message left unsettled, queue={}", name, e));
        } finally {
            waiting.ended(item);
        }
    }

    /** Starts one thread at a time. It will take every item that waits when it runs. */
    private void startOne() {
        while (waiting.hasNext() && starting.compareAndSet(false, true)) {
            if (claimPlace()) {
                startThread();
                return;
            }
            starting.set(false);
            if (running.get() >= limit) return; // each running thread looks again before it ends
        }
    }

    private void startThread() {
        try {
            threads.newThread(this::workUntilEmpty).start();
        } catch (Throwable e) { // out of memory: the next item tries again
            leavePlace();
            starting.set(false);
            throw e;
        }
    }

    private boolean claimPlace() {
        int now = running.get();
        while (now < limit) {
            if (running.compareAndSet(now, now + 1)) return true;
            now = running.get();
        }
        return false;
    }

    private void leavePlace() {
        if (running.decrementAndGet() > 0) return;
        lock.lock();
        try {
            idle.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
