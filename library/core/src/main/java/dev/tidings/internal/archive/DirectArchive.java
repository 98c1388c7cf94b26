package dev.tidings.internal.archive;

import dev.tidings.internal.background.Chore;
import dev.tidings.internal.publish.DirectSends;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ArchiveRecords.Direct;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Archives the messages that bypass the outbox, just after they have left. Their publisher must not wait for a
 * connection: it may hold one itself, or work without the database. Thread-safe.
 */
public final class DirectArchive implements DirectSends, Chore {

    private static final Logger log = LoggerFactory.getLogger(ArchiveKeeper.class);

    private static final long MOST_BYTES = 32 << 20;
    private static final int BYTES_BESIDE_BODY = 500;
    private static final int PAGE = 200;
    private static final Duration EVERY = Duration.ofMillis(100);

    private final ArchiveRecords records;
    private final Environment environment;
    private final ConcurrentLinkedQueue<Direct> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong numbers;

    public DirectArchive(ArchiveRecords records, Environment environment) {
        this.records = records;
        this.environment = environment;
        this.numbers = new AtomicLong(environment.random().nextLong() >>> 2);
    }

    @Override
    public void sent(PendingMessage message, boolean isPromised) {
        if (bytes.get() > MOST_BYTES) {
            dropped.incrementAndGet();
            return;
        }
        bytes.addAndGet(sizeOf(message));
        waiting.add(new Direct(message, isPromised, environment.now(), numbers.incrementAndGet()));
    }

    private static long sizeOf(PendingMessage pending) {
        return (long) pending.message().body().length + BYTES_BESIDE_BODY;
    }

    @Override
    public Duration run() {
        long count = dropped.getAndSet(0);
        if (count > 0)
            log.warn(
                    "messages published without a transaction are not archived, count={}; the database is too slow or down",
                    count);
        var page = waiting.stream().limit(PAGE).toList();
        if (page.isEmpty()) return EVERY;
        records.add(page);
        for (int i = 0; i < page.size(); i++)
            bytes.addAndGet(-sizeOf(waiting.remove().message()));
        return page.size() == PAGE ? Duration.ZERO : EVERY;
    }

    @Override
    public Duration longestPause() {
        return Duration.ofSeconds(5);
    }

    @Override
    public void end() {
        while (run().isZero()) {}
    }
}
