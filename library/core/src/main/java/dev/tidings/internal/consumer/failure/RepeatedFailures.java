package dev.tidings.internal.consumer.failure;

import dev.tidings.internal.consumer.pipeline.Attempt;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tells a handler's fault from an outage: the failure repeats at one message, and the database answers each time.
 * Thread-safe.
 *
 * <p>It knows a message by its id, so the count survives a new delivery to this instance.
 */
public final class RepeatedFailures {

    /** Room for messages that have succeeded since. Nobody reports them, because that would cost every message. */
    private static final int SPARE = 1_000;

    private final OwnParts parts;
    private final int capacity;

    /** By attempt, the least recently used first. Guarded by this. */
    private final LinkedHashMap<String, Map<Symptom, Integer>> counts = new LinkedHashMap<>(16, 0.75f, true);

    /** @param concurrency how many messages can fail at the same time */
    public RepeatedFailures(OwnParts parts, int concurrency) {
        this.parts = parts;
        this.capacity = concurrency + SPARE;
    }

    /**
     * Notes a failure. May wait for the database.
     *
     * @return 0 if this failure does not count; otherwise how often failures of this attempt have counted so far
     */
    int note(Attempt attempt, Symptom symptom) {
        if (symptom == Symptom.FULL_OUTBOX) return 0;
        int failures = add(attempt, symptom);
        if (failures == 1) return 0; // most outages need no check: the next call fails before the handler
        if (isRealOutage(symptom)) {
            forget(attempt);
            return 0;
        }
        return failures % symptom.repeats == 0 ? failures / symptom.repeats : 0;
    }

    private boolean isRealOutage(Symptom symptom) {
        return switch (symptom) {
            case SILENCE, OUTAGE, HIDDEN_OUTAGE -> !parts.doesDatabaseAnswer();
            case PUBLISH -> !parts.isBrokerConnected();
            case CONFLICT -> false;
            case FULL_OUTBOX -> true;
        };
    }

    private synchronized int add(Attempt attempt, Symptom symptom) {
        int failures = counts.computeIfAbsent(keyOf(attempt), key -> new EnumMap<>(Symptom.class))
                .merge(symptom, 1, Integer::sum);
        if (counts.size() > capacity) counts.pollFirstEntry();
        return failures;
    }

    /** Begins the count again. */
    synchronized void forget(Attempt attempt) {
        counts.remove(keyOf(attempt));
    }

    private static String keyOf(Attempt attempt) {
        var message = attempt.message().content().message();
        return attempt.number() + " " + (message == null ? attempt : message.source() + " " + message.id());
    }
}
