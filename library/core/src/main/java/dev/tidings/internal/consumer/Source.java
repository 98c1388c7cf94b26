package dev.tidings.internal.consumer;

import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import java.util.function.Consumer;

/** The queue of the broker from which a consumer gets its deliveries. */
sealed interface Source permits Inlet, Broadcast {

    /** @param isInOrder whether the consumer relies on the order of the queue from the beginning */
    Broker.Consumption consume(int prefetch, boolean isInOrder, Consumer<Delivery> receiver);

    /** Waits for a queue that the first consumption creates. */
    default void awaitQueue() {}

    default void stop() {}
}
