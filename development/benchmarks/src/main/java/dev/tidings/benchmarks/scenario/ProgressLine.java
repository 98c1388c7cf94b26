package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.report.Measurement;
import java.util.Locale;

/** Prints the progress to standard error, so that standard output contains only tables and JSON. */
public final class ProgressLine {

    private ProgressLine() {}

    public static void tell(Scenario scenario, String text) {
        System.err.println(scenario.name() + ": " + text);
    }

    /** @param turn starts at 1 */
    static void warmUp(Scenario scenario, String competitor, int turn, Measurement measured) {
        var cost = Double.isNaN(measured.compiling())
                ? ""
                : String.format(
                        Locale.ROOT,
                        ", %.1f µs CPU per message, compiling for %.2f of the time",
                        measured.cpuPerMessage() / 1e3,
                        measured.compiling());
        System.err.println(scenario.name() + ": " + competitor + " warmed up, turn " + turn + cost);
    }

    /** @param round starts at 1 */
    static void round(Scenario scenario, int round, int rounds) {
        System.err.println(scenario.name() + ": round " + round + " of " + rounds);
    }
}
