package dev.tidings.torture.bank;

import dev.tidings.EventType;

/** An event that troubles the projection. It has no effect, but the transfers behind it must have theirs. */
@EventType("account.obstructed")
public record Obstacle(String id, Kind kind) {

    public enum Kind {
        /** A run of events, each as slow as a mail, and without a statement. */
        SLOW,
        /** The first attempt never returns, and ignores interrupts. */
        HANGING,
        /** Fails until an operator repairs the cause. The first attempt fails only after the lease's length. */
        FAILING
    }
}
