package dev.tidings.torture.fault;

import java.time.Duration;

/**
 * The effect of a fault.
 *
 * @param target name of the affected part
 * @param lasts time until the repair
 * @param hasStruck false if the fault found no message to act on
 */
public record ActiveFault(String target, Duration lasts, Mending mending, boolean hasStruck) {

    public ActiveFault(String target, Duration lasts, Mending mending) {
        this(target, lasts, mending, true);
    }

    /** Repairs the fault. Restarted parts work when this returns, or recover by themselves. */
    @FunctionalInterface
    public interface Mending {
        void mend() throws Exception;
    }

    /** Creates the effect of a fault that needs no repair. */
    public static ActiveFault passing(String target) {
        return new ActiveFault(target, Duration.ZERO, () -> {});
    }

    static ActiveFault missed(String target) {
        return new ActiveFault(target, Duration.ZERO, () -> {}, false);
    }
}
