package dev.tidings.benchmarks.contender.kafka;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.benchmarks.contender.Contender;
import dev.tidings.benchmarks.contender.InboxContender;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.postgres.PostgresStore;
import java.util.Map;
import java.util.Random;

/** Tidings on Kafka through its public interfaces, without Spring. */
public final class TidingsOnKafka {

    private static final int CONNECTIONS = 10;
    static final int PUBLISHED_TOGETHER = 1_000;

    private TidingsOnKafka() {}

    /** Publishes events with random keys, in the same sequence at each call. */
    public static void fill(Place place, int events) {
        var keys = new Random(1);
        var numbers = new int[Numbered.KEYS];
        try (var tidings = builder(place).types(Numbered.class).build()) {
            tidings.start();
            for (int left = events; left > 0; left -= PUBLISHED_TOGETHER)
                tidings.publisher()
                        .publishAll(keys.ints(Math.min(left, PUBLISHED_TOGETHER), 0, Numbered.KEYS)
                                .mapToObj(key -> Numbered.of(key, numbers[key]++))
                                .toList());
        }
    }

    static Tidings.Builder builder(Place place) {
        return Tidings.builder()
                .source("urn:tidings:benchmarks")
                .broker(KafkaBroker.builder(place.bootstrapServers(), "benchmarks")
                        .consumer(Map.of("auto.offset.reset", "earliest"))
                        .build())
                .format(CloudEventsJson.format());
    }

    private static Subscription counting(Tally tally) {
        return Subscription.of(Load.QUEUE).on(Numbered.class, (message, tx) -> tally.done(0));
    }

    private static Contender.Consuming withInbox(Place place, Subscription subscription) {
        var pool = place.pool(CONNECTIONS);
        var tidings = builder(place)
                .store(PostgresStore.of(pool, Schemas.READER))
                .subscribe(subscription)
                .build();
        tidings.start();
        return () -> {
            tidings.close();
            pool.close();
        };
    }

    /** A consumer without a database, with the concurrency of {@code TidingsContender}. */
    public record Counting(Place place) implements Contender {

        static final int CONCURRENCY = Integer.getInteger("bench.kafka.concurrency", Load.IN_FLIGHT / 2);

        @Override
        public Consuming consume(Tally tally) {
            var tidings = builder(place)
                    .subscribe(counting(tally).concurrency(CONCURRENCY))
                    .build();
            tidings.start();
            return tidings::close;
        }

        @Override
        public String consuming() {
            return "concurrency " + CONCURRENCY + ", handlers get the record";
        }
    }

    /** An ordered subscription with a {@link WaitingHandler}. */
    public record Ordered(Place place) implements Contender {

        @Override
        public Consuming consume(Tally tally) {
            var handler = new WaitingHandler(tally);
            var consuming = withInbox(
                    place,
                    Subscription.of(Load.QUEUE)
                            .on(Numbered.class, (message, tx) -> handler.handle(message.data()))
                            .ordered());
            return () -> {
                consuming.end();
                handler.requireOrder();
            };
        }

        @Override
        public String consuming() {
            return "ordered, concurrency " + Subscription.DEFAULT_CONCURRENCY + ", the inbox, a pool of " + CONNECTIONS;
        }
    }

    /** A consumer with the inbox, which is much slower than its fetches. */
    public record Draining(Place place) implements Contender {

        @Override
        public Consuming consume(Tally tally) {
            return withInbox(place, counting(tally).batched(InboxContender.BATCH));
        }

        @Override
        public String consuming() {
            return "a heap of " + (Runtime.getRuntime().maxMemory() >> 20) + " MB, batched(" + InboxContender.BATCH
                    + "), concurrency " + Subscription.DEFAULT_CONCURRENCY + ", the inbox, a pool of " + CONNECTIONS;
        }
    }
}
