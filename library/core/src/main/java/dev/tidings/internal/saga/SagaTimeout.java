package dev.tidings.internal.saga;

import dev.tidings.Message;
import dev.tidings.ReplyType;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The message that a saga sends to itself when time runs out, so that waiting replies come first.
 *
 * @param wholeSaga true for the deadline of the saga, false for the timeout of a step
 * @param ranOutAt when it was sent; during a wait, when it was due
 */
@ReplyType("tidings.saga-timeout")
record SagaTimeout(boolean wholeSaga, Instant ranOutAt) {

    /** Returns null if the message is no timeout. */
    static @Nullable SagaTimeout in(Message<?> message) {
        if (message.data() instanceof WaitSignal.TimeIsUp signal) return signal.timeout();
        return message.data() instanceof SagaTimeout timeout ? timeout : null;
    }
}
