package dev.tidings.benchmarks.contender.kafka;

import dev.tidings.benchmarks.contender.Contender;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Tally;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Kafka's Java client with the minimum of code that commits only handled records. */
public record BareKafka(Place place, ToIntFunction<byte[]> numberIn, String decoding) implements Contender {

    public BareKafka(Place place, boolean decodes) {
        this(
                place,
                decodes ? body -> Numbered.read(body).number() : body -> 0,
                decodes ? "Jackson reads the data" : "no JSON");
    }

    private static final Duration POLL = Duration.ofMillis(100);

    static Map<String, Object> properties(Place place) {
        return Map.of(
                "bootstrap.servers",
                place.bootstrapServers(),
                "group.id",
                Load.QUEUE,
                "enable.auto.commit",
                false,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed",
                "key.deserializer",
                ByteArrayDeserializer.class,
                "value.deserializer",
                ByteArrayDeserializer.class);
    }

    @Override
    public Consuming consume(Tally tally) {
        var isOver = new AtomicBoolean();
        var reading = CompletableFuture.runAsync(
                () -> read(tally, isOver), Thread.ofPlatform().daemon()::start);
        return () -> {
            isOver.set(true);
            reading.get();
        };
    }

    private void read(Tally tally, AtomicBoolean isOver) {
        try (var consumer = new KafkaConsumer<byte[], byte[]>(properties(place))) {
            consumer.subscribe(List.of(Load.EXCHANGE));
            while (!isOver.get()) {
                var records = consumer.poll(POLL);
                for (var record : records) if (numberIn.applyAsInt(record.value()) >= 0) tally.done(0);
                if (!records.isEmpty()) consumer.commitAsync();
            }
            consumer.commitSync();
        }
    }

    @Override
    public String consuming() {
        return "one consumer, an asynchronous commit after each poll, " + decoding;
    }
}
