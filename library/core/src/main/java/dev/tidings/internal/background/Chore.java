package dev.tidings.internal.background;

import java.time.Duration;

/** A periodic job of the {@link Housekeeper}. Its calls never overlap, and each sees what the last one has written. */
@FunctionalInterface
public interface Chore {

    /** Does the job, and returns the time until it is due again. */
    Duration run() throws Exception;

    /** Returns the longest pause after repeated failures. */
    default Duration longestPause() {
        return Duration.ofMinutes(1);
    }

    /** Called once when the instance closes, after the last run. */
    default void end() {}
}
