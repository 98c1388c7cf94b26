package dev.tidings.benchmarks.report;

import java.util.List;

/**
 * The rounds of one contender in one scenario, in order. Rounds with the same index ran directly after each other for
 * all contenders.
 *
 * @param contender display name, such as {@code Tidings} or {@code amqp-client}
 * @param settings settings of the contender in one line
 */
public record Series(String contender, String settings, List<Measurement> rounds) {

    public Series {
        rounds = List.copyOf(rounds);
    }

    /** Returns the name that a contender has on an earlier release. */
    public static String previous(String contender) {
        return contender + ", previous release";
    }
}
