package dev.tidings.testkit.crash;

import dev.tidings.testkit.internal.simulation.SimulatedBroker.Network;
import java.time.Duration;
import java.util.stream.Stream;

/** A random disturbance of a schedule. Other schedules have at most one death, at a fixed point. */
enum Disturbance {
    NONE(0, "runs undisturbed", 0, 0),
    DIES_AGAIN(1, "dies several times", 0.05, 4),
    STOPS(2, "pauses for a while", 0.05, 3),
    ARRIVES_TWICE(3, "gets each message twice", 0, 0),
    ANOTHER_ORDER(4, "gets messages in another order", 0, 0),
    CONNECTIONS_LOST(5, "loses its connections to the broker", 0.05, 4),
    DATABASE_SILENT(6, "gets no answer from the database", 0.1, 5),
    CONFIRMS_LOST(7, "gets refusals and late or lost confirms from the broker", 0, 0);

    private static final Network BAD = new Network(0.3, 0.2, Duration.ofSeconds(3));

    private final int code;
    private final String text;
    private final double chance;
    private final int most;

    Disturbance(int code, String text, double chance, int most) {
        this.code = code;
        this.text = text;
        this.chance = chance;
        this.most = most;
    }

    static Disturbance of(int code) {
        return Stream.of(values()).filter(each -> each.code == code).findFirst().orElse(NONE);
    }

    /** Returns the code in the schedule's number. */
    int code() {
        return code;
    }

    /** Returns the probability at each point. */
    double chance() {
        return chance;
    }

    /** Returns the maximum per schedule. */
    int most() {
        return most;
    }

    Network network() {
        return this == CONFIRMS_LOST ? BAD : Network.PERFECT;
    }

    /** Returns a verb phrase, as in "schedule #903000, which gets each message twice". */
    @Override
    public String toString() {
        return text;
    }
}
