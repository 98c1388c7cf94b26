package dev.tidings.internal.archive;

import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.publish.DirectSends;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ArchiveRecords.Direct;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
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
    private static final int PAGE = 500;
    private static final int PAGE_BYTES = 4 << 20;
    private static final Duration GATHERS = Duration.ofMillis(100);
    private static final Duration UNTIL_WOKEN = Duration.ofHours(1);

    private final ArchiveRecords records;
    private final Environment environment;
    private final ConcurrentLinkedQueue<Direct> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong numbers;
    private final AtomicBoolean isIdle = new AtomicBoolean();
    private volatile Runnable wake = () -> {};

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
        if (isIdle.get() && isIdle.getAndSet(false)) wake.run();
    }

    public void addTo(Housekeeper housekeeper) {
        wake = housekeeper.add("direct-archive", this);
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
        if (waiting.isEmpty()) {
            isIdle.set(true);
            if (waiting.isEmpty()) return UNTIL_WOKEN;
        }
        var page = new ArrayList<Direct>();
        long size = 0;
        for (var each : waiting) {
            page.add(each);
            size += sizeOf(each.message());
            if (page.size() == PAGE || size >= PAGE_BYTES) break;
        }
        try {
            records.add(page);
        } catch (UnavailableException e) { // other parts log the outage
            log.debug("messages not archived yet: {}", e.getMessage());
            return longestPause();
        }
        for (int i = 0; i < page.size(); i++) waiting.remove();
        bytes.addAndGet(-size);
        return page.size() == PAGE || size >= PAGE_BYTES ? Duration.ZERO : GATHERS;
    }

    @Override
    public Duration longestPause() {
        return Duration.ofSeconds(2);
    }

    @Override
    public void end() {
        while (run().isZero()) {}
    }
}
