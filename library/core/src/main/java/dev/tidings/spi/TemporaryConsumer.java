package dev.tidings.spi;

/**
 * The consumer of a {@linkplain Broker#consumeTemporary temporary queue}. The broker client calls it on its own threads,
 * so it must be thread-safe and must not block.
 */
public interface TemporaryConsumer {

    /**
     * Called each time a queue exists with all its bindings. It gets every message that is published from now on, until
     * it is lost. Earlier messages may be missing, and may be delivered before this call.
     *
     * @param address the routing key of this queue in the default exchange; another one each time
     */
    void created(String address);

    /** Called for one delivery after another, in queue order. */
    void delivered(Delivery delivery);

    /**
     * Called when a queue is gone with its messages. The call comes after {@link #created} for this address, but may
     * also come after that for the next one.
     */
    void lost(String address);
}
