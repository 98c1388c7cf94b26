package dev.tidings.spi.monitoring;

import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.store.Failure;
import java.time.Duration;

/**
 * A listener for metrics, traces and logs. Each method does nothing unless you override it.
 *
 * <p>Tidings calls it on the threads that carry messages, never under a lock of its own. A method must return quickly.
 * Tidings logs its exceptions; they change nothing for the message. Must be thread-safe.
 */
public interface TidingsListener {

    /**
     * Called once when the instance is built, before all other methods.
     *
     * @param system the broker's {@code messaging.system}, such as {@code rabbitmq} or {@code postgresql}
     */
    default void brokerChosen(String system) {}

    /**
     * Called when the outcome of a publish is known.
     *
     * @param took from the call to the outcome
     */
    default void published(OutgoingMessage message, PublishOutcome outcome, Duration took) {}

    /**
     * Called when the broker has delivered a message. A stored message that comes back for its next attempt is not
     * delivered again.
     */
    default void delivered(IncomingMessage message) {}

    /** Called when an attempt at a message has ended. */
    default void attempted(EndedAttempt attempt) {}

    /**
     * Called when a failed message is stored, for its next attempt, or as a dead letter if {@link Failure#retryAfter()}
     * is null.
     */
    default void stored(IncomingMessage message, Failure failure) {}

    /** Called with the state of the instance, every ten seconds from {@code start()} to {@code close()}. */
    default void sampled(Sample sample) {}
}
