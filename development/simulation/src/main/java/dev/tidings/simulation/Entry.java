package dev.tidings.simulation;

import dev.tidings.EventType;
import dev.tidings.Subject;

/** An event of a simulated stream. Each request appends one to three of them. */
sealed interface Entry {

    /** The 1-based number of the event within its request. */
    int part();

    String request();

    /** The version of the stream that the decider has seen; -1 if the append expected none. */
    long decidedAt();

    @EventType("simulation.credited")
    record Credited(@Subject String request, int part, long decidedAt) implements Entry {}

    @EventType("simulation.debited")
    record Debited(@Subject String request, int part, long decidedAt) implements Entry {}

    static Entry of(String request, int part, long decidedAt) {
        return part % 2 == 1 ? new Credited(request, part, decidedAt) : new Debited(request, part, decidedAt);
    }
}
