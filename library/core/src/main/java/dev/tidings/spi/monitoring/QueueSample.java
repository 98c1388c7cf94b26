package dev.tidings.spi.monitoring;

import dev.tidings.CircuitBreaker;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The state of one queue that an instance consumes. Implemented by Tidings; it may get more methods. */
public interface QueueSample {

    String queue();

    /** Returns how many handlers run now. */
    int busyHandlers();

    /** Returns how many handlers have run for more than a minute, or continue after their timeout. */
    default int stuckHandlers() {
        return 0;
    }

    /** Returns the state of the circuit breaker, or null if there is none. */
    CircuitBreaker.@Nullable State circuitBreaker();

    /** Returns how many messages no consumer has, or null if the broker does not answer. */
    @Nullable
    Long waiting();

    /** Returns the age of the oldest message that has not taken effect, since it was published. */
    Age oldest();

    /**
     * Returns the subscription's {@linkplain dev.tidings.Subscription#ageBudget age budget}, or null if it has none.
     */
    @Nullable
    Duration ageBudget();

    /**
     * An age and its certainty. Not every broker tells the age of the first message in a queue.
     *
     * @param age null if unknown; zero if nothing waits
     */
    record Age(@Nullable Duration age, Certainty certainty) {

        /** An unknown age. */
        public static final Age UNKNOWN = new Age(null, Certainty.UNKNOWN);

        /** Nothing waits. */
        public static final Age NONE = new Age(Duration.ZERO, Certainty.EXACT);
    }

    /** The certainty of an age. */
    enum Certainty {
        /** This instance has the message, and knows its publisher's time. Or the broker reports the age. */
        EXACT,
        /**
         * The age counts from an earlier sample, because nobody consumes the queue or the message has no time. It may
         * be too high by one sample interval, or too low if another message has no known age.
         */
        ESTIMATE,
        /** Another instance has the first message, nothing dates it, or the broker does not answer. */
        UNKNOWN
    }
}
