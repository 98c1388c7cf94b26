package dev.tidings.internal.consumer.failure;

import dev.tidings.Subscription;
import dev.tidings.UnavailableException;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.spi.Environment;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.store.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parks messages in the queue {@code <queue>.dlq}: all without a store, otherwise only those that the store cannot
 * hold.
 */
public record BrokerFailureSink(DeadLetterQueue queue, Environment environment) implements FailureSink {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    @Override
    public void store(InboundMessage message, Failure failure) {
        var outcome = queue.park(message.incoming(), failure, environment.now());
        if (!(outcome instanceof PublishOutcome.Confirmed))
            throw new UnavailableException("queue " + queue + " did not accept the message: " + outcome);
        log.warn("parked {} in {}: {}: {}", message, queue, failure.reason(), failure.detail());
        message.done();
    }
}
