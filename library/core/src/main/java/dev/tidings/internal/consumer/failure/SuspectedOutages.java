package dev.tidings.internal.consumer.failure;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.internal.consumer.pipeline.Attempt;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets a message wait through an outage that its circuit breaker has not noticed. Thread-safe.
 *
 * <p>On a quiet queue, a message runs out of attempts before the breaker has seen enough calls to open. So its last attempt
 * is repeated while the breaker suspects an outage. If another call succeeds between two failures of the message, the
 * fault is in the message, and the attempt counts. The repetitions do not open the breaker, because one faulty message
 * would then shut out all other callers.
 */
final class SuspectedOutages {

    private static final Duration LONGEST_OUTAGE = Duration.ofHours(1);
    private static final Duration SHORTEST_DELAY = Duration.ofMillis(10);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(1);

    /** Stands for the time since a failure that this instance has not seen, or has forgotten. */
    private static final Duration UNKNOWN_GAP = Duration.ofSeconds(1);

    private static final int CAPACITY = 1_000;

    private final Environment environment;

    /** By message, the least recently used first. Guarded by this. */
    private final LinkedHashMap<String, Failed> lastFailures = new LinkedHashMap<>(16, 0.75f, true);

    /** @param sparedSince null unless the message has used up its attempts */
    private record Failed(long at, @Nullable Long sparedSince) {}

    SuspectedOutages(Environment environment) {
        this.environment = environment;
    }

    /** Call it before each attempt. */
    void prepare(Attempt attempt) {
        var claim = attempt.message().claim();
        var key = claim == null ? null : claim.message().key();
        var before = key == null ? null : lastOf(key.source() + " " + key.id());
        if (before != null && before.sparedSince() != null) attempt.permit().withholdFailure();
    }

    /**
     * Notes a failure. Returns the delay after which its attempt is repeated, or null if the usual rules apply.
     *
     * @param isLast whether the message becomes a dead letter if this attempt counts
     */
    @Nullable
    Duration repetitionOf(Attempt attempt, boolean isLast) {
        var message = attempt.message().decoded();
        if (!attempt.permit().hasFailed() || message == null) return null;
        var key = message.source() + " " + message.id();
        long now = environment.nanoTime();
        var before = lastOf(key);
        var gap = before == null ? UNKNOWN_GAP : Duration.ofNanos(now - before.at());
        long since = before == null ? now : requireNonNullElse(before.sparedSince(), now);
        var outage = Duration.ofNanos(now - since);
        boolean isSpared = isLast
                && outage.compareTo(LONGEST_OUTAGE) < 0
                && attempt.permit().suspectsOutage(gap);
        remember(key, new Failed(now, isSpared ? since : null));
        return isSpared
                ? Duration.ofMillis(
                        Math.clamp(outage.toMillis() / 4, SHORTEST_DELAY.toMillis(), LONGEST_DELAY.toMillis()))
                : null;
    }

    private synchronized @Nullable Failed lastOf(String key) {
        return lastFailures.get(key);
    }

    private synchronized void remember(String key, Failed failure) {
        lastFailures.put(key, failure);
        if (lastFailures.size() > CAPACITY) lastFailures.pollFirstEntry();
    }
}
