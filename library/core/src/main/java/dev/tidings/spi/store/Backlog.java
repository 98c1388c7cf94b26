package dev.tidings.spi.store;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The messages or sagas that wait at one place of a store.
 *
 * @param name the queue, the saga or the projection; empty if the place has only one backlog
 * @param count exact below {@value #BOUND}, otherwise a minimum
 * @param oldest how long the oldest has waited, in database time; null if nothing waits
 */
public record Backlog(
        Place place, String name, long count, @Nullable Duration oldest) {

    /**
     * A store counts at most this many, to limit the cost. For dead letters the limit applies to all queues together.
     */
    public static final int BOUND = 10_000;

    public Backlog {
        requireNonNull(place, "place");
        requireNonNull(name, "name");
    }

    /** The places where messages or sagas wait. */
    public enum Place {
        /** Messages that wait for the broker's confirm. Given-up ones are not counted. */
        OUTBOX,
        /** Scheduled messages that are due. */
        SCHEDULED,
        /** Failed messages that wait for their next attempt, by queue. */
        RETRIES,
        /** Messages behind a failed one of their subject, by queue. */
        BLOCKED,
        /** Dead letters, by queue. */
        DEAD_LETTERS,
        /** Sagas that are due, by name. */
        SAGAS,
        /** Sagas that have not ended, by name. Their age counts from their begin. */
        ACTIVE_SAGAS,
        /** Sagas that wait for a person, by name. */
        STUCK_SAGAS,
        /** Events that a live projection handles and has not reached, by projection. */
        PROJECTIONS
    }
}
