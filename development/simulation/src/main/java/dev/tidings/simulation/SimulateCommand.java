package dev.tidings.simulation;

import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code ./tidings simulate}. No other class of the testkit may use picocli, which is an optional dependency. */
@Command(
        name = "tidings simulate",
        description = "Runs the real relays and consumers of Tidings on a simulated clock, broker and database."
                + " Processes crash, pause and have wrong clocks; answers of the broker and the database are lost."
                + " The seed determines all faults. Afterwards each event must have taken effect once, in the required"
                + " order, and nothing may be left over.%n",
        usageHelpWidth = 120,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:no violation", "2:wrong call", "3:violations, each printed with its seed"},
        footer = "%nMore: docs/proof/simulation.md")
public final class SimulateCommand implements Callable<Integer> {

    private static final int VIOLATED = 3;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    boolean help;

    @Option(
            names = "--schedules",
            paramLabel = "N",
            defaultValue = "10000",
            description = "Number of runs; default ${DEFAULT-VALUE}. Nine of ten are small, with one or two processes"
                    + " of each kind.")
    private long schedules;

    @Option(
            names = "--seed",
            paramLabel = "S",
            defaultValue = "1",
            description = "Seed of the first run; default ${DEFAULT-VALUE}. To repeat a violation, use its seed with"
                    + " --schedules 1.")
    private long seed;

    @Option(
            names = "--failovers",
            description =
                    "Also replaces databases by standbys that lack the last commits. A seed then names another run.")
    private boolean failovers;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SimulateCommand())
                .setOverwrittenOptionsAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() {
        var command = spec.commandLine();
        if (schedules < 0) throw new ParameterException(command, "--schedules must not be negative: " + schedules);
        var summary = Simulate.run(
                seed,
                schedules,
                failovers ? Failovers.SOME : Failovers.NONE,
                soFar -> command.getErr().println("so far: " + soFar));
        command.getOut().println(summary);
        return summary.violations().isEmpty() ? 0 : VIOLATED;
    }
}
