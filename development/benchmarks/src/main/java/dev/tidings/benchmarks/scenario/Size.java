package dev.tidings.benchmarks.scenario;

import static java.util.Objects.requireNonNull;

import dev.tidings.Subscription;
import dev.tidings.benchmarks.contender.saga.SizedService;
import dev.tidings.benchmarks.contender.saga.SizedService.Figure;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.fixtures.PreviousRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.BooleanSupplier;

/**
 * Measures one service at its usual size, and at ten times that. The sizes run one after the other, each on a new
 * broker, because the idle work of one would count for the other.
 */
public final class Size implements Scenario {

    private static final String USUAL = "usual";
    private static final String LARGE = "large";

    /** Fills the prefetch of each queue, so that an instance holds as many messages as it can. */
    private static final int BACKLOG_OF_A_QUEUE = 2 * Subscription.DEFAULT_CONCURRENCY;

    /** An instance is warm after so much work: its code is compiled, and its sessions have planned their statements. */
    private static final int WARM_MESSAGES = 5_000;

    private static final int WARM_ORDERS = 600;
    private static final int LEAST_WARM_UP = 3;

    /** Two samples of each instance. */
    private static final double IDLE_SECONDS = 20;

    private static final double MEGABYTE = 1 << 20;

    private final int queues;
    private final int instances;

    public Size() {
        this(200, 8);
    }

    /** Sets the large size. The usual one has a tenth of its queues, one instance, and a thousandth of its sagas. */
    public Size(int queues, int instances) {
        this.queues = queues;
        this.instances = instances;
    }

    private record Scale(String name, int queues, int instances, int sagas, boolean isPrevious) {

        String label(String suffix) {
            return isPrevious ? Series.previous(name + suffix) : name + suffix;
        }

        String classPath(BenchPlan plan) {
            return isPrevious
                    ? PreviousRelease.classPathWithStarter(requireNonNull(plan.release()))
                    : System.getProperty("java.class.path");
        }
    }

    private record Rates(Series messages, Series orders) {}

    @Override
    public String name() {
        return "size";
    }

    @Override
    public String description() {
        return "200 queues, 8 instances and a million open sagas, beside 20 queues and one instance; some minutes";
    }

    @Override
    public double usualSeconds() {
        return 3;
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan)) {
            var usual = new Scale(USUAL, Math.ceilDiv(queues, 10), 1, Math.ceilDiv(plan.backlog(), 1_000), false);
            var all = new ArrayList<>(measure(usual, plan, database));
            all.addAll(measure(new Scale(LARGE, queues, instances, plan.backlog(), false), plan, database));
            // The release runs on the current tables, as after a rollback, because the current code inserts the sagas.
            if (plan.release() != null)
                all.addAll(measure(new Scale(LARGE, queues, instances, plan.backlog(), true), plan, database));
            return List.of(
                    ScenarioResult.ofRates(
                            name() + " messages",
                            "inbox and one update a message, spread over all queues, at most "
                                    + FleetLoad.MESSAGES_UNDER_WAY
                                    + " under way for each instance; default settings and pool, metrics, "
                                    + Fleet.HEAP + ", " + Fleet.COMPILER + "; CPU is that of the instances. "
                                    + database.settings(),
                            USUAL,
                            all.stream().map(Rates::messages).toList()),
                    ScenarioResult.ofRates(
                            name() + " sagas",
                            "new orders of three steps beside the open ones, at most " + FleetLoad.ORDERS_UNDER_WAY
                                    + " under way for each instance. A message is a completed order.",
                            USUAL,
                            all.stream().map(Rates::orders).toList()));
        }
    }

    /** Measures the first of several instances alone, too. That tells the cost of the size from that of more JVMs. */
    private List<Rates> measure(Scale scale, BenchPlan plan, DatabaseStage database) throws Exception {
        var schema = (scale.isPrevious() ? "previous_size_" : "size_") + scale.name();
        database.migrate(schema);
        var sagas = new OpenSagas(database, schema);
        var notes = new ArrayList<String>();
        var rates = new ArrayList<Rates>();
        try (var stage = Stage.open();
                var fleet = new Fleet(database.place(stage.uri()), schema, scale.queues());
                var load = new FleetLoad(stage.uri(), fleet, scale.queues())) {
            sagas.insert(database.place(stage.uri()), scale.sagas());
            note(
                    notes,
                    "queues %d, instances %d, open sagas %,d in %.0f MB",
                    scale.queues(),
                    scale.instances(),
                    scale.sagas(),
                    sagas.bytes() / MEGABYTE);
            for (int i = 0; i < scale.queues(); i++) stage.declare(SizedService.queue(i));
            var beforeInstances = database.text("select clock_timestamp()");
            startOnFullQueues(scale, plan, fleet, load, notes);
            load.await(Figure.ORDERS, 1 + sagas.continueSome(scale.sagas()), 100, () -> {});
            if (scale.instances() > 1) rates.add(rates(scale.label(", one instance"), plan, load, database));
            while (fleet.size() < scale.instances()) {
                double seconds = fleet.grow(scale.classPath(plan));
                if (fleet.size() == scale.instances()) note(notes, "the last instance starts in %.1f s", seconds);
            }
            note(
                    notes,
                    "idle: %.0f MB of heap and %d platform threads in an instance, %s connections in all; %s",
                    fleet.most(Figure.HEAP) / MEGABYTE,
                    fleet.most(Figure.PLATFORM_THREADS),
                    database.text("select count(*) from pg_stat_activity where backend_type = 'client backend'"
                            + " and datname = current_database() and backend_start > '" + beforeInstances + "'"),
                    IdleCost.during(Math.min(IDLE_SECONDS, 7 * plan.seconds()), fleet, database));
            var whole = rates(scale.label(""), plan, load, database);
            note(
                    notes,
                    "at the end: %.0f MB of heap; %d samples have reported a silent database",
                    fleet.most(Figure.HEAP) / MEGABYTE,
                    fleet.sum(Figure.SILENCES));
            notes.add(whole.messages().settings());
            var noted = new Series(
                    scale.label(""),
                    String.join("\n  ", notes),
                    whole.messages().rounds());
            rates.add(new Rates(noted, whole.orders()));
            return rates;
        }
    }

    /** The worst case for heap and pool: one instance alone, and each of its handlers has a message. */
    private void startOnFullQueues(Scale scale, BenchPlan plan, Fleet fleet, FleetLoad load, List<String> notes)
            throws Exception {
        load.fill(BACKLOG_OF_A_QUEUE);
        int backlog = BACKLOG_OF_A_QUEUE * scale.queues();
        double seconds = fleet.grow(scale.classPath(plan));
        var heap = new LongAccumulator(Math::max, fleet.most(Figure.HEAP));
        load.await(Figure.MESSAGES, backlog, 1_000, () -> heap.accumulate(fleet.most(Figure.HEAP)));
        note(
                notes,
                "the first instance starts in %.1f s on %,d waiting messages, and has up to %.0f MB of heap after a"
                        + " collection",
                seconds,
                backlog,
                heap.get() / MEGABYTE);
    }

    private Rates rates(String name, BenchPlan plan, FleetLoad load, DatabaseStage database) throws Exception {
        Rounds.Turn messages = () -> load.messages(plan.seconds());
        Rounds.Turn orders = () -> load.orders(plan.seconds());
        warmUp(name, plan, messages, () -> load.hasEachDone(Figure.MESSAGES, WARM_MESSAGES));
        var ofMessages = rounds(name, plan, messages, database);
        warmUp(name, plan, orders, () -> load.hasEachDone(Figure.ORDERS, WARM_ORDERS));
        return new Rates(ofMessages, rounds(name, plan, orders, database));
    }

    private void warmUp(String name, BenchPlan plan, Rounds.Turn turn, BooleanSupplier isWarm) throws Exception {
        for (int number = 1;
                number <= plan.mostWarmUp() && (number <= LEAST_WARM_UP || !isWarm.getAsBoolean());
                number++) {
            turn.take();
            ProgressLine.step(this, "warm-up of " + name + " ", ".");
        }
    }

    private Series rounds(String name, BenchPlan plan, Rounds.Turn turn, DatabaseStage database) throws Exception {
        long before = database.transactions();
        var rounds = Rounds.allCounted(this, plan)
                .of(List.of(new Competitor(name, "", turn)))
                .getFirst()
                .rounds();
        double done = rounds.stream().mapToDouble(Measurement::messages).sum();
        return new Series(
                name,
                String.format(Locale.ROOT, "%.1f transactions a message", (database.transactions() - before) / done),
                rounds);
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    private void note(List<String> notes, String format, Object... figures) {
        notes.add(String.format(Locale.ROOT, format, figures));
        ProgressLine.tell(this, notes.getLast());
    }
}
