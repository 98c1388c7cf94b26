package dev.tidings.internal.consumer;

import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import java.util.function.Consumer;

/** The queue of the broker from which a consumer gets its deliveries. */
sealed interface Source permits Inlet, Broadcast {

    Broker.Consumption consume(int prefetch, Consumer<Delivery> receiver);

    /** Waits for a queue that the first consumption creates. */
    default void awaitQueue() {}

    default void stop() {}
}
