package dev.tidings.benchmarks.contender.kafka;

import dev.tidings.EventClass;
import dev.tidings.Subscription;
import dev.tidings.benchmarks.contender.Contender;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.fixtures.StubRegistry;
import dev.tidings.kafka.KafkaCodec;
import io.apicurio.registry.serde.avro.AvroKafkaDeserializer;
import io.apicurio.registry.serde.avro.AvroKafkaSerializer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Random;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericData;
import org.apache.kafka.common.serialization.Deserializer;

/** {@link Numbered} in Avro, with Apicurio's serializers. Each process has its own registry, with the one schema. */
public final class AvroOnKafka {

    private static final Schema SCHEMA = SchemaBuilder.record("Numbered")
            .fields()
            .requiredString("key")
            .requiredInt("number")
            .requiredString("filler")
            .endRecord();

    private final AvroKafkaSerializer<GenericData.Record> serializer = new AvroKafkaSerializer<>();
    private final Deserializer<GenericData.Record> deserializer = new AvroKafkaDeserializer<>();

    private AvroOnKafka() {}

    /** Fills the caches of both serializers, so that the registry can end. */
    public static AvroOnKafka warm() {
        var avro = new AvroOnKafka();
        try (var registry = new StubRegistry()) {
            var settings = new HashMap<>(StubRegistry.settingsFor(registry.url()));
            settings.put("apicurio.registry.check-period-ms", Duration.ofDays(1).toMillis());
            avro.serializer.configure(settings, false);
            avro.deserializer.configure(settings, false);
            var body = avro.serializer.serialize(Load.EXCHANGE, recordOf(Numbered.of(0, 0)));
            if (avro.numberIn(body) != 0) throw new IllegalStateException("the record does not read back");
        }
        return avro;
    }

    private static GenericData.Record recordOf(Numbered event) {
        var record = new GenericData.Record(SCHEMA);
        record.put(0, event.key().toString());
        record.put(1, event.number());
        record.put(2, event.filler());
        return record;
    }

    private int numberIn(byte[] body) {
        return (int) deserializer.deserialize(Load.EXCHANGE, body).get(1);
    }

    private EventClass<GenericData.Record> declaration() {
        return EventClass.of(GenericData.Record.class, "bench.numbered")
                .subject(record -> record.get(0))
                .codec(KafkaCodec.of(serializer, deserializer));
    }

    public void fill(Place place, int events) {
        var keys = new Random(1);
        try (var tidings = TidingsOnKafka.builder(place).event(declaration()).build()) {
            tidings.start();
            for (int left = events; left > 0; left -= TidingsOnKafka.PUBLISHED_TOGETHER)
                tidings.publisher()
                        .publishAll(keys.ints(Math.min(left, TidingsOnKafka.PUBLISHED_TOGETHER), 0, Numbered.KEYS)
                                .mapToObj(key -> EventClass.Carrier.wrap(recordOf(Numbered.of(key, 0))))
                                .toList());
        }
    }

    public Contender byClient(Place place) {
        return new BareKafka(place, this::numberIn, "the deserializer reads the data");
    }

    public Contender byTidings(Place place) {
        return new Contender() {
            @Override
            public Consuming consume(Tally tally) {
                var tidings = TidingsOnKafka.builder(place)
                        .event(declaration())
                        .subscribe(Subscription.of(Load.QUEUE)
                                .concurrency(TidingsOnKafka.Counting.CONCURRENCY)
                                .on(GenericData.Record.class, (message, tx) -> tally.done(0)))
                        .build();
                tidings.start();
                return tidings::close;
            }

            @Override
            public String consuming() {
                return "concurrency " + TidingsOnKafka.Counting.CONCURRENCY + ", the same deserializer";
            }
        };
    }
}
