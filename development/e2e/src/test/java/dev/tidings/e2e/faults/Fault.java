package dev.tidings.e2e.faults;

import java.time.Duration;
import java.time.Instant;

/**
 * A kill and the recovery from it.
 *
 * @param killed time just before the signal
 * @param started time of the restart
 * @param returned time at which the probes had passed through the whole system
 */
record Fault(int number, Target target, Instant killed, Instant started, Instant returned) {

    Duration untilReturn() {
        return Duration.between(killed, returned);
    }

    @Override
    public String toString() {
        return "fault %2d: %-15s killed %s, started after %5.1f s, all seen to work after %5.1f s"
                .formatted(number, target, killed, seconds(Duration.between(killed, started)), seconds(untilReturn()));
    }

    static double seconds(Duration duration) {
        return duration.toMillis() / 1000.0;
    }
}
