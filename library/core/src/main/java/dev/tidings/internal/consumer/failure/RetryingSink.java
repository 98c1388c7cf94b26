package dev.tidings.internal.consumer.failure;

import dev.tidings.Subscription;
import dev.tidings.internal.consumer.concurrency.Stopping;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.monitoring.Listeners;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.store.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores a failed message in a sink, and tries again until its copy is safe. Thread-safe. */
public record RetryingSink(FailureSink sink, Stopping stopping, Listeners listeners) {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /**
     * Returns when the copy is safe or another instance has the message. Gives the message back if the consumer stops.
     */
    @SuppressWarnings("CatchingUnchecked") // a lack of memory must not leave the message unsettled
    public void store(InboundMessage message, Failure failure) {
        for (int tries = 1; message.open(); tries++) {
            try {
                sink.store(message, failure);
                if (listeners.isActive()) listeners.stored(message.withAttributes(), failure);
                return;
            } catch (Throwable e) {
                log.error("cannot store {} yet; trying again: {}", message, LogText.of(e));
            }
            if (stopping.during(FailureClassifier.OUTAGE_WAIT, tries)) {
                message.giveBack();
                return;
            }
        }
    }
}
