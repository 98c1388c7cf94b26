package dev.tidings.benchmarks.scenario.kafka;

import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.kafka.AvroOnKafka;
import dev.tidings.benchmarks.report.Goal;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.scenario.Crew;
import dev.tidings.benchmarks.scenario.ProgressLine;
import dev.tidings.benchmarks.scenario.Rounds;
import dev.tidings.benchmarks.scenario.Scenario;
import dev.tidings.benchmarks.service.KafkaStack;
import dev.tidings.benchmarks.worker.Library;
import java.util.List;

/** Measures as {@link KafkaConsume} does, with records in Avro. */
public final class KafkaAvro implements Scenario {

    private static final int RECORDS_FOR_A_SECOND = 50_000;

    @Override
    public String name() {
        return "kafka-avro";
    }

    @Override
    public String description() {
        return "Kafka: a record in Avro, handled without a database, beside the client with the same deserializer";
    }

    @Override
    public List<Goal> goals() {
        return List.of(Goal.of(name(), name(), Library.AVRO.label(), 0.85));
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        int records = (int) Math.ceil(plan.seconds() * RECORDS_FOR_A_SECOND);
        try (var stage = KafkaStage.open(plan, KafkaStack.PARTITIONS, Load.EXCHANGE);
                var crew = Crew.of(List.of(Library.AVRO, Library.AVRO_BARE), Place.of(stage.uri()))) {
            ProgressLine.tell(this, "publishing " + records + " records");
            AvroOnKafka.warm().fill(Place.of(stage.uri()), records);
            var rates = new Rounds(this, plan).of(KafkaConsume.readers(stage, crew, records));
            var explanation = description() + "; " + records + " records. " + stage.settings() + ".";
            return List.of(ScenarioResult.ofRates(name(), explanation, Library.AVRO_BARE.label(), rates));
        }
    }
}
