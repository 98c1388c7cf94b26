package dev.tidings.internal.consumer;

import dev.tidings.CircuitBreaker.State;
import dev.tidings.internal.consumer.intake.HeldDeliveries;
import dev.tidings.spi.Broker;

/**
 * The way in which a consumer leaves its queue and its deliveries to others. It depends on the queue's order. Only
 * {@link Fetching} calls it, under its lock.
 */
sealed interface HandOver permits SingleHandOver, OrderedHandOver {

    /** The reasons not to fetch. */
    record Obstacles(boolean isPaused, State breaker, boolean awaitsDatabase) {
        boolean areGatesShut() {
            return isPaused || breaker == State.OPEN;
        }

        boolean any() {
            return areGatesShut() || awaitsDatabase;
        }
    }

    /** The state of the consumption. */
    enum Phase {
        IDLE,
        CONSUMING,
        /** The consumption lasts until its deliveries have left. */
        RECALLING
    }

    Phase phase();

    int prefetch();

    /** Returns the holder of the next deliveries. */
    HeldDeliveries held();

    void began(Broker.Consumption consumption);

    /** Recalls the deliveries and ends the consumption, as far as the obstacles require it. */
    void adjust(Obstacles obstacles);

    /** Returns all unsettled deliveries together, and ends the consumption. */
    void giveBack();

    /** Reports that the consumer stops for good. Its handlers may still run. */
    default void stopBegan() {}

    /** Reports the end of the stop. */
    default void handlersEnded() {}
}
