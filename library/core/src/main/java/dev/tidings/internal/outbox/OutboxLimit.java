package dev.tidings.internal.outbox;

import dev.tidings.OutboxFullException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.store.OutboxView;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses to publish while too many messages wait in the outbox. It counts them in the background, so that a publish
 * costs no query. Thread-safe.
 */
final class OutboxLimit implements Chore {

    private static final Logger log = LoggerFactory.getLogger(OutboxLimit.class);

    private static final Duration EVERY = Duration.ofSeconds(2);

    private final OutboxView outbox;
    private final long most;
    private volatile boolean isFull;

    /** @param most 0 for no limit */
    OutboxLimit(OutboxView outbox, long most) {
        this.outbox = outbox;
        this.most = most;
    }

    @Override
    public Duration longestPause() {
        return EVERY;
    }

    @Override
    public Duration run() {
        boolean full = outbox.waiting(most + 1) > most;
        if (full != isFull) {
            if (full) log.error("outbox full, limit={}; publishing is refused", most);
            else log.info("outbox has room again; publishing is allowed");
        }
        isFull = full;
        return EVERY;
    }

    /** @throws OutboxFullException if the outbox is full */
    void requireRoom() {
        if (isFull)
            throw new OutboxFullException("publish: more than " + most
                    + " messages wait in the outbox. Try again later, and check whether the broker accepts messages");
    }
}
