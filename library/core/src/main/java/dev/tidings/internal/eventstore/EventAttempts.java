package dev.tidings.internal.eventstore;

import dev.tidings.Backoff;
import dev.tidings.eventstore.Projection;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.text.HiddenTexts;
import dev.tidings.internal.text.NewCauses;
import dev.tidings.spi.Environment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The failed attempts of this instance at the next event of a shard. They outlast the lease, because a slow attempt
 * that rolls back cannot extend it. For one thread.
 */
final class EventAttempts {

    private static final Logger log = LoggerFactory.getLogger(Projection.class);

    private final NewCauses causes = new NewCauses();
    private final String shard;
    private final Backoff retry;
    private final Environment environment;

    /** The id of the event. After a failover, its position may belong to another one. */
    private @Nullable String failing;

    private int attempts;
    private long retryAt;
    private @Nullable Throwable lastFailure;

    EventAttempts(String shard, Backoff retry, Environment environment) {
        this.shard = shard;
        this.retry = retry;
        this.environment = environment;
    }

    void failed(EventRecord event, Throwable failure) {
        attempts = isFailing(event) ? attempts + 1 : 1;
        failing = event.content().id();
        log.warn(
                "{}: event {} of {} failed at attempt {}: {}",
                shard,
                event.version(),
                event.stream(),
                attempts,
                HiddenTexts.without(failure, failure.toString()));
        var frames = causes.framesOf(failure);
        if (frames != null) log.warn("{}: new cause of failure: {}", shard, frames);
        var delay = retry.after(attempts, environment.random());
        lastFailure = delay.isEmpty() ? failure : null;
        retryAt = environment.nanoTime() + delay.orElse(Duration.ZERO).toNanos();
    }

    boolean isFailing(EventRecord event) {
        return event.content().id().equals(failing);
    }

    /** Returns the time until the next attempt; not positive if it is due. */
    Duration untilNext() {
        return failing == null ? Duration.ZERO : Duration.ofNanos(retryAt - environment.nanoTime());
    }

    /** Returns the failure of the last attempt at this event; null if it has attempts left. */
    @Nullable
    Throwable givenUp(EventRecord event) {
        return isFailing(event) ? lastFailure : null;
    }

    void forget() {
        failing = null;
        lastFailure = null;
    }
}
