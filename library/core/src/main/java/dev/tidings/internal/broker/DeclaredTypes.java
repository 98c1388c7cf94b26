package dev.tidings.internal.broker;

import dev.tidings.Trouble;
import dev.tidings.spi.MessageTypes;
import java.util.List;

/** The settings that a broker takes from the message types. */
public interface DeclaredTypes {

    /** For a broker that takes none. */
    DeclaredTypes IGNORED = new DeclaredTypes() {
        @Override
        public void declare(MessageTypes types) {}

        @Override
        public List<Trouble> contradictions() {
            return List.of();
        }
    };
    /** Takes all types of the application, before the broker starts. */
    void declare(MessageTypes types);

    /** Returns the settings that contradict each other, or those of another service. Asks no server. */
    List<Trouble> contradictions();
}
