package dev.tidings.benchmarks.scenario;

import dev.tidings.RelaySettings;
import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.WorkerProcess;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Measures the relay while a forgotten transaction prevents the removal of deleted rows. */
public final class HeldSnapshot implements Scenario {

    private static final int BURST = 10_000;
    private static final int WARM_UP = 5;
    static final int PER_SECOND = 800;

    /** The relay renews its leases three times in a lease, and stores its floors once. */
    private static final long PER_RENEWAL =
            PER_SECOND * RelaySettings.DEFAULT.lease().toSeconds() / 3;

    /**
     * Leaves a dead version of each row. It never waits for the relay, so the two cannot deadlock. The array is built
     * once: as a join, the statement can hold its locks for longer than a lease.
     */
    private static final String RENEWAL = "update tidings.%1$s set epoch = epoch"
            + " where lane = any(array(select lane from tidings.%1$s for update skip locked))";

    /** Draws an id in each lane that never gets a row, as a rollback does. */
    private static final String ROLLBACKS =
            "select nextval(('tidings.outbox_id_' || lane)::regclass) from generate_series(0, 63) lane";

    private static final String BEGIN = "in the beginning";
    private static final String END = "at the end";
    private static final String TAKEN_OVER = "at the end, by a new relay";

    @Override
    public String name() {
        return "held-snapshot";
    }

    @Override
    public String description() {
        return "bursts of 10,000 rows before and after a transaction was held open at " + PER_SECOND + " rows a second";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var worker = WorkerProcess.start(Library.OUTBOX, database.place(stage.uri()))) {
            var bursts = new Bursts(this, plan, worker, database, stage);
            worker.consume();
            for (int i = 1; i <= Math.min(WARM_UP, plan.mostWarmUp()); i++) bursts.one();
            database.tidy("tidings.outbox");
            var begin = new ArrayList<Measurement>();
            var end = new ArrayList<Measurement>();
            var takenOver = new ArrayList<Measurement>();
            String written;
            try (var held = database.connection();
                    var statement = held.createStatement()) {
                held.setAutoCommit(false);
                statement.execute("select pg_current_xact_id()");
                bursts.all(begin);
                long began = System.nanoTime();
                long steady = age(plan.heldSeconds(), database, worker, stage);
                written = String.format(Locale.ROOT, "%,d rows in %.1f s", steady, (System.nanoTime() - began) / 1e9);
                bursts.all(end);
                worker.until(0);
                for (int round = 1; round <= plan.rounds(); round++) takenOver.add(bursts.byNewRelay());
                held.rollback();
            }
            var explanation = description() + ", here " + written + "; the latencies are those of claims. "
                    + database.settings() + ".";
            return List.of(ScenarioResult.ofRates(
                    name(),
                    explanation,
                    BEGIN,
                    List.of(
                            new Series(BEGIN, "the transaction has just begun", begin),
                            new Series(END, "the relay that ran all the time", end),
                            new Series(TAKEN_OVER, "it begins at the stored floors", takenOver))));
        }
    }

    /**
     * Leaves the dead rows of this many seconds, as fast as the relay publishes them.
     *
     * @return number of messages
     */
    private static long age(double seconds, DatabaseStage database, WorkerProcess worker, Stage stage)
            throws Exception {
        database.execute(ROLLBACKS);
        long rows = (long) Math.ceil(seconds * PER_SECOND);
        long renewals = 0;
        for (long written = 0; written < rows; ) {
            int step = (int) Math.min(rows - written, 2 * BURST);
            worker.restart();
            database.fill(0, step);
            worker.reach(step);
            stage.purge();
            written += step;
            for (; renewals < written / PER_RENEWAL; renewals++) {
                database.execute(RENEWAL.formatted("outbox_lane"));
                if (renewals % 3 == 0) database.execute(RENEWAL.formatted("outbox_floor"));
            }
        }
        return rows;
    }

    private record Bursts(
            HeldSnapshot scenario, BenchPlan plan, WorkerProcess worker, DatabaseStage database, Stage stage) {

        void all(List<Measurement> measured) throws Exception {
            for (int round = 1; round <= plan.rounds(); round++) {
                ProgressLine.round(scenario, round, plan.rounds());
                measured.add(one());
            }
        }

        Measurement one() throws Exception {
            worker.restart();
            database.fill(0, BURST);
            return complete(worker.reach(BURST));
        }

        Measurement byNewRelay() throws Exception {
            database.fill(0, BURST);
            worker.consume();
            return complete(worker.until(BURST));
        }

        private Measurement complete(Measurement burst) throws Exception {
            stage.purge();
            if (burst.messages() != BURST)
                throw new BenchException("of " + BURST + " rows " + burst.messages() + " went, and "
                        + database.text("select count(*) from tidings.outbox") + " are left.");
            return burst;
        }
    }
}
