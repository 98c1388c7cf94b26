package dev.tidings.benchmarks.scenario;

/** Prints the progress to standard error, so that standard output contains only tables and JSON. For one thread. */
public final class ProgressLine {

    /** Empty while no line is open. */
    private static String phase = "";

    private ProgressLine() {}

    /** Prints a line of its own. */
    public static void tell(Scenario scenario, String text) {
        end();
        System.err.println(scenario.name() + ": " + text);
    }

    /** Adds a mark to the open line, as in {@code once: warm-up ......, round 1 2 3}. */
    static void step(Scenario scenario, String ofPhase, String mark) {
        if (!phase.equals(ofPhase)) System.err.print((phase.isEmpty() ? scenario.name() + ": " : ", ") + ofPhase);
        phase = ofPhase;
        System.err.print(mark);
        System.err.flush();
    }

    /** Ends the open line, if there is one. */
    public static void end() {
        if (!phase.isEmpty()) System.err.println();
        phase = "";
    }
}
