package dev.tidings.benchmarks.scenario.kafka;

import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.Crew;
import dev.tidings.benchmarks.scenario.ProgressLine;
import dev.tidings.benchmarks.scenario.Rounds;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import dev.tidings.benchmarks.scenario.Scenario;
import dev.tidings.benchmarks.service.KafkaStack;
import dev.tidings.benchmarks.worker.Library;
import java.util.ArrayList;
import java.util.List;

/** Measures how fast contenders without a database read a filled topic. Each turn reads the same records. */
public final class KafkaConsume implements Scenario {

    private static final int RECORDS_FOR_A_SECOND = 50_000;
    private static final List<Library> LIBRARIES = List.of(Library.KAFKA, Library.KAFKA_BARE, Library.KAFKA_JSON);

    @Override
    public String name() {
        return "kafka-consume";
    }

    @Override
    public String description() {
        return "Kafka: a record, decoded and handled without a database, beside the bare client";
    }

    @Override
    public List<Goal> goals() {
        return List.of(Goal.of(name(), name(), Library.KAFKA.label(), 0.8));
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        int records = (int) Math.ceil(plan.seconds() * RECORDS_FOR_A_SECOND);
        try (var stage = KafkaStage.open(plan, KafkaStack.PARTITIONS, Load.EXCHANGE);
                var crew = Crew.of(LIBRARIES, Place.of(stage.uri()))) {
            ProgressLine.tell(this, "publishing " + records + " records");
            stage.fill(records);
            var rates = new Rounds(this, plan).of(readers(stage, crew, records));
            var explanation = description() + "; " + records + " records of " + Load.BODY_BYTES
                    + " bytes, from the first to the last. " + stage.settings() + ".";
            return List.of(
                    ScenarioResult.ofRates(name(), explanation, Library.KAFKA_BARE.label(), rates),
                    ScenarioResult.ofRates(
                            name() + " with JSON",
                            "The same rounds, beside the client that also decodes.",
                            Library.KAFKA_JSON.label(),
                            rates));
        }
    }

    static List<Competitor> readers(KafkaStage stage, Crew crew, int records) throws Exception {
        var competitors = new ArrayList<Competitor>();
        for (var member : crew.members())
            competitors.add(new Competitor(member.name(), member.worker().consuming(), () -> {
                stage.rewind();
                member.worker().consume();
                return stage.finish(member.worker(), records);
            }));
        return competitors;
    }
}
