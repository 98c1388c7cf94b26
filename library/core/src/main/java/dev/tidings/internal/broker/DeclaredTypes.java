package dev.tidings.internal.broker;

import dev.tidings.Trouble;
import dev.tidings.spi.MessageTypes;
import java.util.List;

/** A broker that takes settings from the message types. */
public interface DeclaredTypes {
    /** Takes all types of the application, before the broker starts. */
    void declare(MessageTypes types);

    /** Returns the settings that contradict each other, or those of another service. Asks no server. */
    List<Trouble> contradictions();
}
