package dev.tidings.benchmarks;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.report.GoalTable;
import dev.tidings.benchmarks.report.Machine;
import dev.tidings.benchmarks.report.RatioPlot;
import dev.tidings.benchmarks.report.Report;
import dev.tidings.benchmarks.report.ResultTable;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Standing;
import dev.tidings.benchmarks.report.TimelinePlot;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.Drain;
import dev.tidings.benchmarks.scenario.InstalledRabbit;
import dev.tidings.benchmarks.scenario.ProgressLine;
import dev.tidings.benchmarks.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Runs scenarios. Prints tables to standard output and progress to standard error, and writes JSON and a plot to files.
 */
@Command(
        name = "tidings bench",
        description = {
            "Measures Tidings beside other libraries, hand-written code and pgbench (install it first), on a private"
                    + " RabbitMQ node and, if a scenario needs one, a private PostgreSQL. Prints a table for each scenario:"
                    + " rates, ratios to a baseline, latencies, and the cost of a message.",
            "Run nothing else meanwhile. If rabbitmq-server is missing and this"
                    + " user may install packages, installs Debian's. The scenarios kafka-* need no RabbitMQ:"
                    + " they download Kafka and start a private node.%n"
        },
        usageHelpWidth = 120,
        mixinStandardHelpOptions = true,
        versionProvider = Bench.Version.class)
public final class Bench implements Callable<Integer> {

    /** Exit code for wrong arguments; see docs/reference/command-line.md. */
    private static final int USAGE = 2;

    private final Scenarios scenarios;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Parameters(arity = "0..*", paramLabel = "<scenario>", description = "Scenarios to run; see below.")
    private List<String> names = new ArrayList<>();

    @Mixin
    private PlanOptions options = new PlanOptions();

    @Option(names = "--json", paramLabel = "FILE", description = "Writes every round and the summary.")
    private @Nullable Path json;

    @Option(
            names = "--plot",
            paramLabel = "FILE",
            description = "Draws the ratios to the baselines, or the progress of drain, as SVG.")
    private @Nullable Path plot;

    private Bench(Scenarios scenarios) {
        this.scenarios = scenarios;
    }

    /** Exit code 0: everything was measured. 1: a scenario failed. 2: wrong arguments. */
    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return commandLine(Scenarios.USUAL, Scenarios.ON_REQUEST);
    }

    static CommandLine commandLine(List<Scenario> usual, List<Scenario> onRequest) {
        var scenarios = new Scenarios(usual, onRequest);
        var commandLine = new CommandLine(new Bench(scenarios));
        commandLine.getCommandSpec().exitCodeOnInvalidInput(USAGE);
        commandLine.getCommandSpec().usageMessage().footer(scenarios.help());
        return commandLine;
    }

    @Override
    public Integer call() throws Exception {
        var chosen = chosen();
        for (var scenario : chosen) plan(scenario);
        if (plot != null && chosen.size() > 1 && chosen.stream().anyMatch(Drain.class::isInstance))
            throw wrong("--plot draws one picture: run drain alone.");
        var targets = Stream.of(json, plot)
                .flatMap(Stream::ofNullable)
                .map(Target::new)
                .toList();
        for (var target : targets) require(target);
        boolean complete = true;
        var outcomes = new ArrayList<ScenarioResult>();
        for (var scenario : chosen) complete &= run(scenario, plan(scenario), outcomes);
        if (!outcomes.isEmpty()) report(outcomes, goals(chosen, outcomes));
        return complete ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private BenchPlan plan(Scenario scenario) {
        try {
            return options.plan(scenario);
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    private List<Scenario> chosen() {
        try {
            return names.isEmpty() && options.goals() ? scenarios.withGoals() : scenarios.named(names);
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    private void require(Target target) {
        try {
            target.requireWritable();
        } catch (IOException e) {
            throw wrong("Cannot write " + target.file() + ": " + e);
        }
    }

    /** Runs a scenario. Returns false if it fails, so that the results of the others are kept. */
    private boolean run(Scenario scenario, BenchPlan plan, List<ScenarioResult> outcomes) throws InterruptedException {
        err().println(scenario.name() + ": " + scenario.description());
        try {
            scenario.run(plan, outcome -> {
                outcomes.add(outcome);
                out().println(new ResultTable(outcome, Ansi.AUTO.enabled()).text());
                out().println();
            });
            return true;
        } catch (InterruptedException e) {
            throw e;
        } catch (BenchException e) {
            ProgressLine.end();
            err().println(scenario.name() + " failed: " + e.getMessage());
        } catch (Exception e) {
            ProgressLine.end();
            err().println(scenario.name() + " failed:");
            e.printStackTrace(err());
        }
        return false;
    }

    private List<Standing> goals(List<Scenario> chosen, List<ScenarioResult> outcomes) {
        if (!options.goals()) return List.of();
        return Standing.of(
                chosen.stream().flatMap(scenario -> scenario.goals().stream()).toList(), outcomes);
    }

    private void report(List<ScenarioResult> outcomes, List<Standing> goals) throws IOException {
        var report = new Report(Machine.here(InstalledRabbit.version()), outcomes, goals);
        if (!goals.isEmpty()) out().println(new GoalTable(goals).text(Ansi.AUTO.enabled()) + System.lineSeparator());
        out().println(report.environment().text());
        if (json != null) new Target(json).write(report.json());
        if (plot == null) return;
        var timelines = outcomes.stream()
                .flatMap(outcome -> outcome.timelines().stream())
                .toList();
        if (!timelines.isEmpty()) {
            new Target(plot).write(new TimelinePlot(timelines).svg());
            return;
        }
        var picture = new RatioPlot(outcomes, options.conditions());
        if (picture.isEmpty()) err().println("Nothing to plot: none of these scenarios has a baseline.");
        else new Target(plot).write(picture.svg());
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }

    private PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Prints the environment, like the reports. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return Machine.here(InstalledRabbit.version()).text().lines().toArray(String[]::new);
        }
    }
}
