package dev.tidings.internal.consumer.intake;

import dev.tidings.spi.Delivery;
import java.util.ArrayList;
import java.util.List;

/** The way of a delivery that leaves its consumer without an attempt. Thread-safe. */
public sealed interface WayBack {
    /** Leaves a delivery to the next consumer. */
    void giveBack(Delivery delivery);

    /** Ends a delivery whose message the store has taken. */
    void postponed(InboundMessage message);

    /** Reports that this instance does nothing more with a delivery. */
    default void ended(Delivery delivery) {}

    /**
     * As {@link Together}, but the broker may also close the deliveries of a partition and move it. It waits until each
     * is settled, so that the next owner overtakes no running handler.
     */
    record WithPartition() implements WayBack {
        @Override
        public void giveBack(Delivery delivery) {}

        @Override
        public void postponed(InboundMessage message) {}

        @Override
        public void ended(Delivery delivery) {
            if (!delivery.open()) delivery.requeue();
        }
    }

    /** All deliveries return with their consumption. */
    record Together() implements WayBack {
        /** Alone it would come after later ones. */
        @Override
        public void giveBack(Delivery delivery) {}

        /** The queue keeps its copy, because an ack would bring the next delivery. */
        @Override
        public void postponed(InboundMessage message) {}
    }

    /** Each delivery is settled by itself. */
    final class Singly implements WayBack {
        private final List<Delivery> leaving = new ArrayList<>(); // guarded by this
        private boolean isCancelled; // guarded by this

        /** Returns it after the cancel. Until then, the broker would deliver it here again. */
        @Override
        public void giveBack(Delivery delivery) {
            synchronized (this) {
                if (!isCancelled) {
                    leaving.add(delivery);
                    return;
                }
            }
            delivery.requeue();
        }

        @Override
        public void postponed(InboundMessage message) {
            message.done();
        }

        /** Reports that the consumer has stopped for good, and returns the deliveries that have waited for that. */
        public void cancelled() {
            List<Delivery> waited;
            synchronized (this) {
                isCancelled = true;
                waited = List.copyOf(leaving);
                leaving.clear();
            }
            waited.forEach(Delivery::requeue);
        }
    }
}
