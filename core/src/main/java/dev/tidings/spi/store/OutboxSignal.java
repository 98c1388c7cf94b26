package dev.tidings.spi.store;

import java.util.function.LongConsumer;

/**
 * A signal to the relays of other instances that new messages wait. It may be lost: relays also look by themselves, a
 * little later. Thread-safe.
 */
public interface OutboxSignal {

    /** Sends a signal and returns at once. Several signals may become one. */
    void send();

    /**
     * Sends a signal that names lanes, so that only their relays look. By default, it is a signal for all lanes.
     *
     * @param lanes one bit for each {@link Lane}, the lowest for lane 0
     */
    default void send(long lanes) {
        send();
    }

    /**
     * Begins to listen. An instance calls this method or {@link #listenForLanes}, once.
     *
     * @param heard runs at each signal of any instance; must not block
     */
    Listening listen(Runnable heard);

    /**
     * Begins to listen, and passes on the lanes that signals name.
     *
     * @param heard gets one bit for each lane, and all bits for a signal that names none; must not block
     */
    default Listening listenForLanes(LongConsumer heard) {
        return listen(() -> heard.accept(-1));
    }

    /** Listens until it is closed. */
    interface Listening extends AutoCloseable {
        @Override
        void close();
    }
}
