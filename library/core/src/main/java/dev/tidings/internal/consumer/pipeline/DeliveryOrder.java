package dev.tidings.internal.consumer.pipeline;

import dev.tidings.internal.consumer.concurrency.SubjectOrder;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.transaction.TransactionOrder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides when the deliveries of a consumer reach its handlers. Each kind of order has one. Thread-safe. */
public sealed interface DeliveryOrder permits DeliveryOrder.Any, DeliveryOrder.BySubject, EarlierFirst {

    /** Passes a delivery to the workers, at once or later. */
    void submit(InboundMessage delivery);

    /** Waits on the worker's thread until the message may be handled. */
    default void awaitTurn(InboundMessage message) {}

    /** Reports that later deliveries may follow the message. */
    default void ended(InboundMessage message) {}

    /** Reports that a stop or an internal error may have left the message unsettled. Does nothing after its end. */
    default void left(InboundMessage message) {}

    /** No order. */
    record Any(Consumer<InboundMessage> workers) implements DeliveryOrder {
        @Override
        public void submit(InboundMessage delivery) {
            workers.accept(delivery);
        }
    }

    /** One message of a subject at a time. The others wait without a thread. */
    final class BySubject implements DeliveryOrder {
        private final SubjectOrder<InboundMessage> lines;

        BySubject(Consumer<InboundMessage> workers) {
            this.lines = new SubjectOrder<>(BySubject::lineOf, InboundMessage::open, workers);
        }

        private static @Nullable String lineOf(InboundMessage message) {
            var subject = message.subject();
            return subject != null
                    ? subject
                    : TransactionOrder.lineOf(message.incoming().properties());
        }

        @Override
        public void submit(InboundMessage delivery) {
            lines.submit(delivery);
        }

        @Override
        public void ended(InboundMessage message) {
            lines.ended(message);
        }

        @Override
        public void left(InboundMessage message) {
            lines.left(message);
        }
    }
}
