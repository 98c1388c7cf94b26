package dev.tidings.benchmarks.scenario.console;

import static java.util.Objects.requireNonNull;

import dev.tidings.benchmarks.contender.TidingsContender;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.report.Spread;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.DatabaseStage;
import dev.tidings.benchmarks.scenario.ProgressLine;
import dev.tidings.benchmarks.scenario.Rounds;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.scenario.Scenario;
import dev.tidings.benchmarks.scenario.Stage;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Measures the console on large tables: the time of its pages, the cost of open tabs for handlers, and its heap. */
public final class ConsoleCost implements Scenario {

    private static final String WITHOUT_TABS = "no tabs";

    /** Loads of each page in one round; fewer in a run with very short turns. */
    private static final int LOADS = 3;

    @Override
    public String name() {
        return "console";
    }

    @Override
    public String description() {
        return "the console's pages on 5 M rows, and handlers beside 20 open tabs; 6 GB of disk and some minutes";
    }

    /** The console reads each figure again within this time. */
    @Override
    public double usualSeconds() {
        return 50;
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        var rows = new TroubledServices(plan.rows());
        try (var database = DatabaseStage.open(plan)) {
            long began = System.nanoTime();
            rows.insert(database);
            ProgressLine.tell(
                    this,
                    String.format(
                            Locale.ROOT,
                            "%,d rows inserted in %.0f s",
                            rows.rows(),
                            (System.nanoTime() - began) / 1e9));
            try (var stage = Stage.open();
                    var console = new ConsoleProcess(database, database.place(stage.uri()));
                    var worker = WorkerProcess.start(Library.ONCE, database.place(stage.uri()));
                    var filler = TidingsContender.at(stage.uri())) {
                rows.declareQueues(stage);
                var pages = ConsolePage.all(rows);
                return List.of(
                        pages(plan, console, pages, database.settings()),
                        tabs(plan, new TabTurns.Queue(stage, database, filler), worker, console, pages));
            }
        }
    }

    private ScenarioResult pages(BenchPlan plan, ConsoleProcess console, List<ConsolePage> pages, String settings)
            throws Exception {
        var client = console.logIn();
        client.load(ConsolePage.OVERVIEW);
        var slowest = "";
        long most = 0;
        for (var page : pages) {
            long nanos =
                    new PageTimes(console, client, 1).of(page).turn().take().nanos();
            if (nanos < most) continue;
            most = nanos;
            slowest = page.name();
        }
        var times = new PageTimes(console, client, Math.clamp((long) plan.seconds(), 1, LOADS));
        var competitors = new ArrayList<>(pages.stream().map(times::of).toList());
        competitors.add(times.ofSample());
        if (times.loads() == LOADS) for (var warmUp : competitors) warmUp.turn().take();
        var series = Rounds.allCounted(this, plan).of(competitors);
        var explanation = String.format(
                Locale.ROOT,
                "%,d rows: %s. A message is one load of a page with its data; CPU is that of the console and its"
                        + " sessions. A warm-up does not count; its slowest first load was \"%s\", %.0f ms. %s.",
                plan.rows(),
                TroubledServices.SPREAD,
                slowest,
                most / 1e6,
                settings);
        return ScenarioResult.alone(name() + " pages", explanation, series);
    }

    private ScenarioResult tabs(
            BenchPlan plan, TabTurns.Queue queue, WorkerProcess worker, ConsoleProcess console, List<ConsolePage> pages)
            throws Exception {
        var turns = new TabTurns(plan.seconds(), queue, worker, console);
        var tabs = pages.stream()
                .flatMap(page -> Collections.nCopies(page.tabs(), page).stream())
                .toList();
        turns.warmUp(tabs);
        var idle = new ArrayList<TabTurns.Use>();
        var busy = new ArrayList<TabTurns.Use>();
        var series = Rounds.allCounted(this, plan)
                .of(List.of(
                        new Competitor(WITHOUT_TABS, "", () -> turns.take(List.of(), idle)),
                        new Competitor(tabs.size() + " tabs", "", () -> turns.take(tabs, busy))));
        var explanation = String.format(
                Locale.ROOT,
                "inbox and one update a message, from a full queue; %s. The console ran with %s to the end, and has"
                        + " %.1f MB of heap after a collection.",
                worker.consuming(),
                ConsoleProcess.HEAP,
                console.heap() / (double) (1 << 20));
        return ScenarioResult.ofRates(
                name() + " tabs",
                explanation,
                WITHOUT_TABS,
                List.of(with(series.getFirst(), idle), with(series.getLast(), busy)));
    }

    private static Series with(Series series, List<TabTurns.Use> uses) {
        var settings = String.format(
                Locale.ROOT,
                "%s polls a second; CPU ms a second: console %s, its sessions %s, together %s of %d,000",
                spread(uses, TabTurns.Use::polls),
                spread(uses, TabTurns.Use::jvmMillis),
                spread(uses, TabTurns.Use::sessionMillis),
                spread(uses, use -> use.jvmMillis() + use.sessionMillis()),
                Runtime.getRuntime().availableProcessors());
        return new Series(series.contender(), settings, series.rounds());
    }

    private static String spread(List<TabTurns.Use> uses, ToDoubleFunction<TabTurns.Use> figure) {
        var spread = requireNonNull(Spread.of(uses.stream().mapToDouble(figure)));
        return String.format(Locale.ROOT, "%.1f (%.1f–%.1f)", spread.median(), spread.min(), spread.max());
    }
}
