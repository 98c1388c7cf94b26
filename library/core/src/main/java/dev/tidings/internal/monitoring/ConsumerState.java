package dev.tidings.internal.monitoring;

import dev.tidings.CircuitBreaker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of the consumer of one queue.
 *
 * @param circuitBreaker null if it has none
 * @param ageBudget how long a message may wait until it takes effect; null if there is no limit
 * @param held the deliveries that run or wait for a thread
 * @param isShut whether its gates are shut, so that it fetches nothing
 */
public record ConsumerState(
        String queue,
        int busyHandlers,
        CircuitBreaker.@Nullable State circuitBreaker,
        @Nullable Duration ageBudget,
        List<HeldMessage> held,
        LastEmpty lastEmpty,
        boolean isShut) {

    /** Returns how long the oldest delivery has waited; zero if there is none, or if none has a known age. */
    public Duration longestWait(Instant now) {
        var earliest = now;
        for (var message : held) {
            var published = message.published(now);
            var since = published == null ? message.notBefore() : published;
            if (since != null && since.isBefore(earliest)) earliest = since;
        }
        return Duration.between(earliest, now);
    }
}
