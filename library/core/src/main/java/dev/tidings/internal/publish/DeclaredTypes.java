package dev.tidings.internal.publish;

import dev.tidings.spi.MessageTypes;

/** A broker that takes settings from the message types. {@link dev.tidings.spi.Broker#adapterPort} returns it. */
public interface DeclaredTypes {
    /**
     * Takes all types of the application, before the broker starts.
     *
     * @throws dev.tidings.ConfigurationException if they contradict each other
     */
    void declare(MessageTypes types);
}
