package dev.tidings.internal.store;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The history of each message in the last week. Tidings writes it in the background, so the last second may be missing.
 * Thread-safe.
 */
public interface MessageHistory {

    /** Stores entries. */
    void add(List<Entry> entries);

    /** Returns the entries whose message, correlation or subject has one of these ids, ordered by time. */
    List<Entry> find(Collection<String> ids, int limit);

    /** Deletes entries that are older than a week. Called once an hour. */
    void forget();

    /**
     * One event in the history of a message.
     *
     * @param place exchange and routing key, or the queue
     * @param attempt 1 for the first; 0 for a publish
     * @param detail the reason of a failure; null if there was none
     */
    record Entry(
            Instant at,
            String messageId,
            @Nullable String correlationId,
            @Nullable String causationId,
            @Nullable String type,
            @Nullable String subject,
            Event event,
            String place,
            int attempt,
            @Nullable String detail) {}

    /** The events in the history of a message. */
    enum Event {
        /** The broker has confirmed it. */
        PUBLISHED,
        /** The broker has confirmed it, and no queue was bound. */
        UNROUTABLE,
        /** The broker has refused it or did not answer. It is published again. */
        NOT_PUBLISHED,
        /** Its handler's transaction has committed. */
        HANDLED,
        /** It came again after it had taken effect. */
        DUPLICATE,
        /** An attempt has failed, and the message waits for the next one. */
        RETRIED,
        /** It became a dead letter. */
        DEAD_LETTER
    }
}
