package dev.tidings.internal.consumer.failure;

import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.spi.store.Failure;

/** Stores messages that failed. Thread-safe. */
public interface FailureSink {

    /**
     * Stores a copy of a message safely, then settles the message.
     *
     * @throws Exception if the copy may not be safe; the message is not settled then
     */
    void store(InboundMessage message, Failure failure) throws Exception;
}
