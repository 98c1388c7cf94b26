package dev.tidings.spi.monitoring;

import dev.tidings.Message;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** One attempt at a message, after its end. Implemented by Tidings; it may get more methods. */
public interface EndedAttempt {

    /** Returns the queue of the message. */
    String queue();

    /** Returns the message, or null if it could not be read. */
    @Nullable
    Message<?> message();

    /** Returns the number of the attempt, 1 for the first. Attempts of other instances count. */
    int number();

    /** Returns the result. */
    Result result();

    /**
     * Returns the class of the exception, or another reason for the failure; null if nothing failed. A handled message
     * has one if Spring's {@code noRollbackFor} or an aspect has swallowed the failure.
     */
    @Nullable
    String error();

    /** Returns the duration, including the commit. In a batch: the share of one message. */
    Duration took();

    /** The result of an attempt. */
    enum Result {
        /** The handler's transaction has committed. */
        HANDLED,
        /** The message had taken effect before. No handler ran. */
        DUPLICATE,
        /** The message is in the store already, or waits there behind another of its subject. No handler ran. */
        SKIPPED,
        /** The broker or the database did not answer. The same attempt follows. */
        POSTPONED,
        /** The handler failed, or the message could not be read. */
        FAILED
    }
}
