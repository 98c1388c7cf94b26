package dev.tidings.internal.broker;

import dev.tidings.spi.MessageTypes;

/** The settings that a broker takes from the message types. */
public interface DeclaredTypes {

    /** For a broker that takes none. */
    DeclaredTypes IGNORED = new DeclaredTypes() {
        @Override
        public void declare(MessageTypes types) {}

        @Override
        public void requireAgreed() {}
    };
    /** Takes all types of the application, before the broker starts. */
    void declare(MessageTypes types);

    /** @throws dev.tidings.ConfigurationException if another service contradicts the types; call it after a declaration */
    void requireAgreed();
}
