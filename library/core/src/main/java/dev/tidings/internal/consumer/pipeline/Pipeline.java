package dev.tidings.internal.consumer.pipeline;

import dev.tidings.Message;
import dev.tidings.internal.consumer.intake.Deduplication;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.spi.monitoring.MessageTracing;
import java.util.function.Predicate;

/**
 * The parts that single messages and batches of one queue pass.
 *
 * @param isOutage whether a failure would also hit the other messages
 */
public record Pipeline(
        String queue,
        Deduplication deduplication,
        Handlers handlers,
        HandlerCalls calls,
        MessageTracing tracing,
        AttemptReport report,
        Predicate<Throwable> isOutage) {

    /** Returns the message with the context that its transport carries. */
    Message<?> received(Message<?> message, InboundMessage inbound) {
        return calls.interception()
                .propagation()
                .received(message, inbound.incoming().properties());
    }
}
