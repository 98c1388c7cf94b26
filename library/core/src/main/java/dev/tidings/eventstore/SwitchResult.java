package dev.tidings.eventstore;

import java.util.List;

/** The result of {@link Projections#switchTo}. */
public sealed interface SwitchResult {

    /** The new version is live. */
    record Switched() implements SwitchResult {}

    /** Rows differ. Nothing has changed. */
    record Different(List<Difference> differences) implements SwitchResult {

        public Different {
            differences = List.copyOf(differences);
        }
    }

    /**
     * The versions could not be compared or switched. Nothing has changed.
     *
     * @param why the reason, and the remedy
     */
    record NotReady(String why) implements SwitchResult {}

    /**
     * The rows of one view in which two versions differ. Only columns that both tables have are compared.
     *
     * @param view the view through which readers see the rows
     * @param onlyInLive how many rows only the live version has
     * @param onlyInNew how many rows only the new version has
     */
    record Difference(String view, long onlyInLive, long onlyInNew) {}
}
