package dev.tidings.internal.consumer.failure;

import dev.tidings.internal.consumer.pipeline.Attempt;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a failure behind a circuit breaker counts as an attempt. Thread-safe.
 *
 * <p>On a quiet queue, a message runs out of attempts before the breaker has seen enough calls to open. So its last attempt
 * is repeated while the breaker suspects an outage, and these calls open the breaker. If another call succeeds between
 * two failures of the message, the fault is in the message, and the attempt counts.
 */
final class SuspectedOutages {

    /** So many failing messages open a breaker without help. */
    private static final int CAPACITY = 1_000;

    private final Environment environment;

    /** By message, the least recently used first. Guarded by this. */
    private final LinkedHashMap<String, Failed> lastFailures = new LinkedHashMap<>(16, 0.75f, true);

    /** @param wasSpared whether this failure would have made the message a dead letter */
    private record Failed(long at, boolean wasSpared) {}

    SuspectedOutages(Environment environment) {
        this.environment = environment;
    }

    /** @param isLast whether the message becomes a dead letter if this attempt counts */
    boolean counts(Attempt attempt, boolean isLast) {
        var permit = attempt.permit();
        boolean counts = permit.counts();
        var message = attempt.message().decoded();
        if (!permit.hasFailed() || message == null) return counts;
        var key = message.source() + " " + message.id();
        long now = environment.nanoTime();
        var before = remember(key, new Failed(now, false));
        // A spared message may have opened the breaker alone. Its probes would keep it open for ever.
        if (!isLast || !(counts || (before != null && before.wasSpared()))) return counts;
        if (!permit.suspectsOutage(Duration.ofNanos(before == null ? 0 : now - before.at()))) return true;
        remember(key, new Failed(now, true));
        return false;
    }

    private synchronized @Nullable Failed remember(String key, Failed failure) {
        var before = lastFailures.put(key, failure);
        if (lastFailures.size() > CAPACITY) lastFailures.pollFirstEntry();
        return before;
    }
}
