package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.SlowOrders;
import dev.tidings.benchmarks.contender.SlowOrders.Result;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Measures many sagas at once whose steps are slow, so that each step needs the saga's timer. */
public final class SlowSagas implements Scenario {

    private static final int USUAL_SAGAS = 10_000;

    private final int sagas;

    public SlowSagas() {
        this(USUAL_SAGAS);
    }

    public SlowSagas(int sagas) {
        this.sagas = sagas;
    }

    @Override
    public String name() {
        return "slow-sagas";
    }

    @Override
    public String description() {
        return "10,000 sagas at once whose three steps each take --seconds, and how late timeouts are meanwhile";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan)) {
            var previous = new ArrayList<Result>();
            var current = new ArrayList<Result>();
            for (int round = 1; round <= plan.rounds(); round++) {
                ProgressLine.round(this, round, plan.rounds());
                if (!plan.previous().isEmpty()) previous.add(turn(plan, database, plan.previous()));
                current.add(turn(plan, database, ""));
            }
            var explanation = String.format(
                    Locale.ROOT,
                    "%,d sagas of three steps that take %s s each, from the first order to the last end, in a new JVM"
                            + " each. A saga counts as one message. The latencies say how late the timeouts of other"
                            + " sagas were meanwhile. %s.",
                    sagas,
                    plan.seconds(),
                    database.settings());
            var ours = series("Tidings", current);
            return List.of(
                    previous.isEmpty()
                            ? ScenarioResult.alone(name(), explanation, List.of(ours))
                            : ScenarioResult.ofRates(
                                    name(),
                                    explanation,
                                    BenchPlan.PREVIOUS,
                                    List.of(series(BenchPlan.PREVIOUS, previous), ours)));
        }
    }

    /** Each turn has a new broker, because it leaves commands that nobody answers. */
    private Result turn(BenchPlan plan, DatabaseStage database, String release) throws Exception {
        database.forgetOrders();
        database.execute("truncate reader.saga_participation, reader.outbox, tidings.outbox");
        try (var stage = Stage.open()) {
            var step = Duration.ofMillis(Math.round(plan.seconds() * 1_000));
            return SlowOrders.measure(database.place(stage.uri()), sagas, step, release);
        }
    }

    private Series series(String name, List<Result> rounds) {
        var figures = "seconds to the last end: "
                + each(rounds, "%.1f", round -> round.orders().nanos() / 1e9)
                + "; timer transactions for each saga: "
                + each(rounds, "%.3f", round -> (double) round.timerTransactions() / (sagas + round.probes()));
        return new Series(name, figures, rounds.stream().map(Result::orders).toList());
    }

    private static String each(List<Result> rounds, String format, ToDoubleFunction<Result> figure) {
        return rounds.stream()
                .map(round -> String.format(Locale.ROOT, format, figure.applyAsDouble(round)))
                .collect(Collectors.joining(", "));
    }
}
