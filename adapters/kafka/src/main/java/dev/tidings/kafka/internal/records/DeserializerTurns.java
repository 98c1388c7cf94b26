package dev.tidings.kafka.internal.records;

import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * Lets the calls of a deserializer take turns, also if several codecs share it. A consumer has one thread, so a deserializer
 * need not be thread-safe. A call that waits for the registry loses its turn, so that bodies with a cached schema go on.
 */
final class DeserializerTurns {

    private static final long LONGEST_TURN = TimeUnit.SECONDS.toNanos(2);
    private static final Map<Deserializer<?>, DeserializerTurns> ALL = new WeakHashMap<>();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition free = lock.newCondition();
    private @Nullable Thread holder; // guarded by lock
    private long heldSince; // guarded by lock

    private DeserializerTurns() {}

    static synchronized DeserializerTurns of(Deserializer<?> deserializer) {
        return ALL.computeIfAbsent(deserializer, any -> new DeserializerTurns());
    }

    void take() throws InterruptedException {
        lock.lock();
        try {
            while (holder != null && System.nanoTime() - heldSince < LONGEST_TURN)
                free.awaitNanos(heldSince + LONGEST_TURN - System.nanoTime());
            holder = Thread.currentThread();
            heldSince = System.nanoTime();
        } finally {
            lock.unlock();
        }
    }

    void end() {
        lock.lock();
        try {
            if (!Thread.currentThread().equals(holder)) return;
            holder = null;
            free.signal();
        } finally {
            lock.unlock();
        }
    }
}
