package dev.tidings.spi;

/**
 * A message from the broker, to be settled once. Thread-safe. Settling it twice, or after its channel has closed, does
 * nothing.
 */
public interface Delivery {

    IncomingMessage message();

    /** Returns whether the broker has delivered the message before, to any consumer. */
    boolean redelivered();

    /** Returns whether settling still reaches the broker. If not, the broker delivers the message again. */
    boolean open();

    /**
     * Settles the message: the broker deletes it. The ack may leave some milliseconds later, together with others. If the
     * connection is lost before that, the message comes again.
     */
    void ack();

    /** Returns the message to its queue. Only for a consumer that stops; otherwise the message would loop. */
    void requeue();
}
