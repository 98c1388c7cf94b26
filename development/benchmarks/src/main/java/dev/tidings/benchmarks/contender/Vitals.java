package dev.tidings.benchmarks.contender;

import dev.tidings.spi.monitoring.Sample;
import dev.tidings.spi.monitoring.TidingsListener;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * State of a contender's process while it works.
 *
 * @param heapBytes heap size after the last garbage collections
 * @param oldestMillis age of the oldest waiting message at the last sample of Tidings; null if unknown
 */
public record Vitals(long heapBytes, @Nullable Long oldestMillis) {

    private static final AtomicReference<@Nullable Duration> OLDEST = new AtomicReference<>();

    /** Remembers the last sample of this process. */
    static final TidingsListener LISTENER = new TidingsListener() {
        @Override
        public void sampled(Sample sample) {
            var inQueues = sample.queues().stream().map(queue -> queue.oldest().age());
            var backlogs = sample.backlogs();
            var inStore = backlogs == null
                    ? Stream.<Duration>empty()
                    : backlogs.stream().map(backlog -> backlog.oldest());
            OLDEST.set(Stream.concat(inQueues, inStore)
                    .filter(Objects::nonNull)
                    .max(Duration::compareTo)
                    .orElse(null));
        }
    };

    public static Vitals now() {
        long live = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.getCollectionUsage() != null)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
        var oldest = OLDEST.get();
        return new Vitals(live, oldest == null ? null : oldest.toMillis());
    }
}
