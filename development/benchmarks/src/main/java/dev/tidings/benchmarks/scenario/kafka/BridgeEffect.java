package dev.tidings.benchmarks.scenario.kafka;

import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.DatabaseStage;
import dev.tidings.benchmarks.scenario.Entrant;
import dev.tidings.benchmarks.scenario.PairTurns;
import dev.tidings.benchmarks.scenario.Scenario;
import dev.tidings.benchmarks.service.KafkaStack;
import dev.tidings.benchmarks.service.Variant;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.postgres.PostgresBroker;
import java.util.List;
import java.util.function.Consumer;

/** The measurement of {@link KafkaEffect} for a publisher that forwards. Both publishers have the same listener. */
public final class BridgeEffect implements Scenario.InSteps {

    @Override
    public String name() {
        return "bridge-effect";
    }

    @Override
    public String description() {
        return "PostgreSQL inside and Kafka outside: from commit to effect, beside Modulith's @Externalized";
    }

    @Override
    public void run(BenchPlan plan, Consumer<ScenarioResult> results) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = KafkaStage.open(plan, KafkaStack.PARTITIONS, KafkaStack.TOPIC);
                var shared = SharedTurn.create();
                var turns = new PairTurns(database, shared)) {
            database.queues(PostgresBroker.DEFAULT_SCHEMA);
            var spring = turns.start(Library.KAFKA_LISTENER, Library.EXTERNALIZER, stage.uri(), null);
            var ours = turns.entrant(turns.beside(spring, Library.FORWARDER), "", Variant.USUAL);
            var waiting = turns.entrant(spring, ", senders wait", Variant.WAITING);
            results.accept(ScenarioResult.ofRates(
                    name(),
                    description() + ". The load of commit-to-effect. " + stage.settings() + ". " + database.settings()
                            + ".",
                    waiting.name(),
                    Entrant.atTopRate(this, plan, List.of(waiting, ours))));
            var quick = turns.entrant(spring, ", senders wait, linger.ms=0", Variant.WAITING_NO_LINGER);
            results.accept(turns.latencies(this, plan, List.of(quick, ours), List.of(), series -> quick.name()));
        }
    }
}
