package dev.tidings.spi.monitoring;

import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A tracer of messages. The context of a trace travels with each message, in the attributes {@code traceparent} and
 * {@code tracestate}. Must be thread-safe, and must not throw exceptions.
 */
public interface MessageTracing extends TidingsListener {

    /** Records nothing. Messages pass on the trace context of the message that caused them. */
    MessageTracing NONE = new MessageTracing() {};

    /**
     * Called when a message is published, on the publisher's thread.
     *
     * @param correlation the correlation of the current request or message; null if there is none
     * @return the correlation whose trace context travels with the new message; null for none
     */
    default @Nullable Correlation created(String type, String id, @Nullable Correlation correlation) {
        return correlation;
    }

    /**
     * Runs the handler of these messages within a trace, so that its calls and its own messages belong to this attempt.
     */
    default <R extends @Nullable Object> R handle(HandledMessages messages, Callable<R> work) throws Exception {
        return work.call();
    }

    /** Returns the {@code traceparent} of the span that is current on this thread, or null if there is none. */
    default @Nullable String currentTraceparent() {
        return null;
    }

    /**
     * Returns an interceptor that moves the tracer's baggage between a thread and the extension {@code baggage}, or null
     * if the tracer has none. Tidings uses it only if the application propagates this extension.
     */
    default @Nullable MessageInterceptor baggageInterceptor() {
        return null;
    }

    /**
     * Messages whose handlers run in one transaction.
     *
     * @param attempt 1 for the first
     * @param stored whether the messages waited in the store before, for a retry, a replay or another message
     */
    record HandledMessages(String queue, List<? extends Message<?>> messages, int attempt, boolean stored) {}
}
