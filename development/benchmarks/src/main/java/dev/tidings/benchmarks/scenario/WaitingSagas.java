package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.saga.SizedService.Figure;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.util.List;
import java.util.Locale;

/** Compares a service that has many waiting sagas with one that has a thousandth of them. Both run at the same time. */
public final class WaitingSagas implements Scenario {

    private static final String FEW = "few";
    private static final String MANY = "many";
    private static final int MOST_WARM_UP = 3;

    /** Includes the work that an instance does once a minute. */
    private static final double IDLE_SECONDS = 60;

    private static final double MEGABYTE = 1 << 20;

    @Override
    public String name() {
        return "waiting-sagas";
    }

    @Override
    public String description() {
        return "a million waiting sagas beside a thousand: idle statements, heap, time of an event; some minutes";
    }

    @Override
    public double usualSeconds() {
        return 3;
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var few = new OpenReviews(database, "waiting_few", Math.ceilDiv(plan.backlog(), 1_000));
                var many = new OpenReviews(database, "waiting_many", plan.backlog())) {
            ProgressLine.tell(this, "inserting the sagas");
            few.fill();
            many.fill();
            ProgressLine.tell(this, "starting the instances");
            few.fleet().grow();
            many.fleet().grow();
            var series = Rounds.fullyWarmed(this, plan.warmedAtMost(Math.min(plan.mostWarmUp(), MOST_WARM_UP)))
                    .of(List.of(
                            new Competitor(FEW, "", () -> few.approve(plan.seconds())),
                            new Competitor(MANY, "", () -> many.approve(plan.seconds()))));
            var idle = idle(few, many, Math.min(IDLE_SECONDS, 20 * plan.seconds()));
            return List.of(ScenarioResult.ofMedians(
                    name(),
                    "from the publish of an awaited event to the arrival of its saga's final event, one at a time;"
                            + " queues in PostgreSQL, metrics, " + Fleet.HEAP + ", " + Fleet.COMPILER + ". "
                            + database.settings(),
                    FEW,
                    List.of(
                            new Series(
                                    FEW,
                                    idle.getFirst().text(),
                                    series.getFirst().rounds()),
                            new Series(
                                    MANY,
                                    idle.getLast().textBeside(idle.getFirst()),
                                    series.getLast().rounds()))));
        }
    }

    private List<Idle> idle(OpenReviews few, OpenReviews many, double seconds) throws InterruptedException {
        ProgressLine.tell(this, "counting idle statements");
        Thread.sleep((long) (seconds * 100)); // the work of the last turn ends
        var ofFew = Statements.of(few);
        var ofMany = Statements.of(many);
        Thread.sleep((long) (seconds * 1e3));
        double fewRate = Statements.of(few).rateSince(ofFew);
        double manyRate = Statements.of(many).rateSince(ofMany);
        return List.of(
                new Idle(few.count(), fewRate, few.fleet().most(Figure.HEAP) / MEGABYTE),
                new Idle(many.count(), manyRate, many.fleet().most(Figure.HEAP) / MEGABYTE));
    }

    /** The statements of the store. Those of the transport would dilute the ratio. */
    private record Statements(long count, long nanoTime) {

        static Statements of(OpenReviews service) {
            return new Statements(service.fleet().sum(Figure.STATEMENTS), System.nanoTime());
        }

        double rateSince(Statements before) {
            return (count - before.count) * 1e9 / (nanoTime - before.nanoTime);
        }
    }

    private record Idle(int sagas, double statements, double megabytes) {

        String text() {
            return String.format(
                    Locale.ROOT,
                    "waiting sagas %,d; %.1f idle statements a second, %.1f MB of heap after a collection",
                    sagas,
                    statements,
                    megabytes);
        }

        String textBeside(Idle few) {
            return String.format(
                    Locale.ROOT,
                    "%s; ratios to %s: statements %.2f, heap %.2f",
                    text(),
                    FEW,
                    statements / few.statements,
                    megabytes / few.megabytes);
        }
    }
}
