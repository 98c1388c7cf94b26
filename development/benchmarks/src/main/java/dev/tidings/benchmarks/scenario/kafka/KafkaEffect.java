package dev.tidings.benchmarks.scenario.kafka;

import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.CommitToEffect;
import dev.tidings.benchmarks.scenario.DatabaseStage;
import dev.tidings.benchmarks.scenario.Entrant;
import dev.tidings.benchmarks.scenario.PairTurns;
import dev.tidings.benchmarks.scenario.Scenario;
import dev.tidings.benchmarks.service.KafkaStack;
import dev.tidings.benchmarks.service.Service;
import dev.tidings.benchmarks.service.Variant;
import dev.tidings.benchmarks.service.WithTidingsOnKafka;
import dev.tidings.benchmarks.worker.Library;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** The measurement of {@link CommitToEffect} on Kafka. */
public final class KafkaEffect implements Scenario.InSteps {

    private static final String TIDINGS = Library.KAFKA_PUBLISHER.label();
    private static final String WAITING = ", senders wait";
    private static final String NO_LINGER = ", linger.ms=0";

    @Override
    public String name() {
        return "kafka-effect";
    }

    @Override
    public String description() {
        return "Kafka: from commit to effect, beside Spring Modulith and @KafkaListener";
    }

    @Override
    public List<Goal> goals() {
        return List.of(Goal.of(name(), name(), TIDINGS, 2));
    }

    @Override
    public void run(BenchPlan plan, Consumer<ScenarioResult> results) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = KafkaStage.open(
                        plan,
                        KafkaStack.PARTITIONS,
                        KafkaStack.TOPIC,
                        WithTidingsOnKafka.TOPIC,
                        WithTidingsOnKafka.BATCHED_TOPIC,
                        WithTidingsOnKafka.EARLIER_TOPIC,
                        WithTidingsOnKafka.EARLIER_BATCHED_TOPIC);
                var shared = SharedTurn.create();
                var turns = new PairTurns(database, shared)) {
            var spring = turns.start(Library.KAFKA_LISTENER, Library.EXTERNALIZER, stage.uri(), null);
            var ours = new ArrayList<>(
                    List.of(turns.start(Library.KAFKA_SUBSCRIBER, Library.KAFKA_PUBLISHER, stage.uri(), null)));
            var release = plan.releaseWithAllTransports();
            if (release != null)
                ours.add(turns.start(Library.KAFKA_SUBSCRIBER, Library.KAFKA_PUBLISHER, stage.uri(), release));

            var fastest = new ArrayList<>(
                    List.of(turns.entrant(spring, "", Variant.USUAL), turns.entrant(spring, WAITING, Variant.WAITING)));
            var steady = new ArrayList<>(List.of(
                    turns.entrant(spring, NO_LINGER, Variant.NO_LINGER),
                    turns.entrant(spring, WAITING + NO_LINGER, Variant.WAITING_NO_LINGER)));
            for (var pair : ours) {
                steady.add(turns.entrant(pair, "", Variant.USUAL));
                fastest.add(steady.getLast());
                fastest.add(turns.entrant(pair, ", batched(" + Service.BATCH + ")", Variant.BATCHED));
            }
            var rates = Entrant.atTopRate(this, plan, fastest);
            results.accept(ScenarioResult.ofRates(
                    name(),
                    description() + ". The load of commit-to-effect; the baseline is the faster Spring stack. "
                            + stage.settings() + ". " + database.settings() + ".",
                    CommitToEffect.fastestOther(rates),
                    rates));
            results.accept(turns.latencies(this, plan, steady, ours, KafkaEffect::quickestOther));
        }
    }

    private static String quickestOther(List<Series> latencies) {
        return latencies.stream()
                .filter(series -> !series.contender().startsWith(TIDINGS))
                .min(Comparator.comparingLong(KafkaEffect::medianLatency))
                .map(Series::contender)
                .orElse("");
    }

    private static long medianLatency(Series series) {
        var medians = series.rounds().stream()
                .mapToLong(Measurement::p50Nanos)
                .sorted()
                .toArray();
        return medians[medians.length / 2];
    }
}
