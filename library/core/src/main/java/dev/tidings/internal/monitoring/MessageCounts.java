package dev.tidings.internal.monitoring;

import dev.tidings.internal.store.TrendRecords.QueueCount;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Counters of the messages of each queue, in memory. Thread-safe. */
public final class MessageCounts {

    private final Map<String, OfQueue> queues = new ConcurrentHashMap<>();

    public OfQueue of(String queue) {
        return queues.computeIfAbsent(queue, name -> new OfQueue());
    }

    /** The counters of one queue. */
    public static final class OfQueue {

        private final AtomicLong handled = new AtomicLong();
        private final AtomicLong failed = new AtomicLong();
        private final AtomicLong parked = new AtomicLong();

        public void handled(int messages) {
            handled.addAndGet(messages);
        }

        public void failed() {
            failed.incrementAndGet();
        }

        public void parked() {
            parked.incrementAndGet();
        }

        /** Returns the counts since the previous call, with this age. */
        public QueueCount take(@Nullable Duration oldest) {
            return new QueueCount(handled.getAndSet(0), failed.getAndSet(0), parked.getAndSet(0), oldest);
        }
    }
}
