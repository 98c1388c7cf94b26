package dev.tidings.internal.store;

import java.util.function.LongConsumer;

/**
 * A signal to the relays of other instances that new messages wait. It may be lost: relays also look by themselves, a
 * little later. Thread-safe.
 */
public interface OutboxSignal {

    /**
     * Sends a signal that names lanes, so that only their relays look, and returns at once. Several may become one.
     *
     * @param lanes one bit for each {@link Lane}, the lowest for lane 0. No bits say that a relay has given its lanes
     *     back, so that the others take them at once
     */
    void send(long lanes);

    /**
     * Begins to listen, and passes on the lanes that signals name.
     *
     * @param heard gets the bits of each signal of any instance; must not block
     */
    Listening listen(LongConsumer heard);

    /** Listens until it is closed. */
    interface Listening extends AutoCloseable {

        /**
         * Sets whether the relay stands by, without lanes. The store then need not pass on the signals of others, if it
         * reports free lanes when this instance names one. Returns at once.
         */
        default void standBy(boolean standsBy) {}

        @Override
        void close();
    }
}
