package dev.tidings.internal.consumer.pipeline;

import dev.tidings.internal.consumer.intake.InboundMessage;
import java.util.List;
import java.util.function.Consumer;

/** Decides when the deliveries of a consumer reach its handlers. Each kind of order has one. Thread-safe. */
public sealed interface DeliveryOrder permits DeliveryOrder.Any, SubjectLines, EarlierFirst {

    /** Passes a delivery to the workers, at once or later. */
    void submit(InboundMessage delivery);

    /** Waits on the worker's thread until the message may be handled. */
    default void awaitTurn(InboundMessage message) {}

    /** Reports that later deliveries may follow the message. */
    default void ended(InboundMessage message) {}

    /** Reports that a stop or an internal error may have left the message unsettled. Does nothing after its end. */
    default void left(InboundMessage message) {}

    /** Passes a message that has come back from the store to the workers. Returns false if the caller must do that. */
    default boolean submitStored(InboundMessage message) {
        return false;
    }

    /** Takes the messages that have not reached the workers, at a stop. */
    default List<InboundMessage> drain() {
        return List.of();
    }

    /** No order. */
    record Any(Consumer<InboundMessage> workers) implements DeliveryOrder {
        @Override
        public void submit(InboundMessage delivery) {
            workers.accept(delivery);
        }
    }
}
