package dev.tidings.internal.consumer.pipeline;

import dev.tidings.internal.consumer.concurrency.BreakerGate;
import dev.tidings.internal.consumer.intake.InboundMessage;
import java.time.Duration;

/**
 * One attempt at a message.
 *
 * @param number counts from 1, and includes attempts of other instances
 * @param permit of the circuit breaker
 */
public record Attempt(InboundMessage message, int number, BreakerGate.Permit permit) {

    /** Returns how many attempts before this one ended with their process; 0 after a failure here. */
    public int deaths() {
        var claim = message.claim();
        return claim == null || number > claim.attempts() ? 0 : claim.deaths();
    }

    /** Returns for how long the message has waited for another version of the application. */
    public Duration awaitingVersion() {
        var claim = message.claim();
        var awaiting = claim == null ? null : claim.awaitingVersion();
        return awaiting == null ? Duration.ZERO : awaiting;
    }

    @Override
    public String toString() {
        return message.toString();
    }
}
