package dev.tidings.benchmarks.scenario.kafka;

import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.CommitToEffect;
import dev.tidings.benchmarks.scenario.Crew;
import dev.tidings.benchmarks.scenario.DatabaseStage;
import dev.tidings.benchmarks.scenario.PairTurns;
import dev.tidings.benchmarks.scenario.Rounds;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.scenario.Scenario;
import dev.tidings.benchmarks.service.KafkaStack;
import dev.tidings.benchmarks.service.Service;
import dev.tidings.benchmarks.service.WithTidingsOnKafka;
import dev.tidings.benchmarks.worker.Library;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** The measurement of {@link CommitToEffect} on Kafka. */
public final class KafkaEffect implements Scenario {

    private static final String STACK = Library.EXTERNALIZER.label();
    private static final String TIDINGS = Library.KAFKA_PUBLISHER.label();
    private static final List<Library> SPRING = List.of(Library.KAFKA_LISTENER, Library.EXTERNALIZER);
    private static final List<Library> STARTER = List.of(Library.KAFKA_SUBSCRIBER, Library.KAFKA_PUBLISHER);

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
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = KafkaStage.open(
                        plan,
                        KafkaStack.PARTITIONS,
                        KafkaStack.TOPIC,
                        WithTidingsOnKafka.TOPIC,
                        WithTidingsOnKafka.BATCHED_TOPIC);
                var shared = SharedTurn.create()) {
            var turns = new PairTurns(database, shared);
            try (var spring = Crew.of(SPRING, database.place(stage.uri()));
                    var tidings = Crew.of(STARTER, database.place(stage.uri()))) {
                return measure(
                        plan, pace -> at(pace, turns, spring, tidings), stage.settings() + ". " + database.settings());
            }
        }
    }

    private List<ScenarioResult> measure(BenchPlan plan, Function<Pace, List<Competitor>> competitors, String servers)
            throws Exception {
        var rates = new Rounds(this, plan).of(competitors.apply(new Pace(plan.seconds(), 0)));
        var best = rates.stream()
                .filter(series -> series.contender().startsWith(STACK))
                .max(Comparator.comparingDouble(CommitToEffect::medianRate))
                .orElseThrow();
        int half = Math.max(1, (int) (CommitToEffect.medianRate(best) / 2));
        var tails = Rounds.allCounted(this, plan)
                .of(competitors.apply(new Pace(plan.seconds() * CommitToEffect.LATENCY_SHARE, half)));
        return List.of(
                ScenarioResult.ofRates(
                        name(),
                        description() + ". The load of commit-to-effect; the baseline is the faster Spring stack. "
                                + servers + ".",
                        best.contender(),
                        rates),
                ScenarioResult.ofTails(name() + " latency", CommitToEffect.ofTails(half), best.contender(), tails));
    }

    private static List<Competitor> at(Pace pace, PairTurns turns, Crew spring, Crew tidings) {
        var theirs = PairTurns.hop(spring).settings();
        var ours = PairTurns.hop(tidings).settings();
        return List.of(
                new Competitor(STACK, theirs, () -> turns.take(spring, pace, false)),
                new Competitor(
                        STACK + ", senders wait",
                        theirs + ", but each sender awaits its confirm and deletes its own row",
                        () -> turns.take(spring, pace, true)),
                new Competitor(TIDINGS, ours, () -> turns.take(tidings, pace, false)),
                new Competitor(
                        TIDINGS + ", batched(" + Service.BATCH + ")",
                        ours + ", but batched=" + Service.BATCH,
                        () -> turns.take(tidings, pace, true)));
    }
}
