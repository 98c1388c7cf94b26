package dev.tidings.benchmarks.contender.kafka;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Sink;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.benchmarks.contender.Contender;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A forwarder whose queue is in PostgreSQL. It counts each event that its sink has confirmed. */
public final class Forwarding implements Contender {

    /** The default of HikariCP. */
    private static final int POOL = 10;

    private static final int PUBLISHED_TOGETHER = 1_000;

    private final HikariDataSource pool;
    private final Supplier<Sink> sinks;
    private final int concurrency;

    private Forwarding(Place place, Supplier<Sink> sinks, int concurrency) {
        this.pool = place.pool(POOL);
        this.sinks = sinks;
        this.concurrency = concurrency;
    }

    public static Forwarding toKafka(Place place) {
        Supplier<Sink> sinks = () ->
                Sink.to(KafkaBroker.builder(place.bootstrapServers(), "bench").build());
        return new Forwarding(place, sinks, Subscription.DEFAULT_CONCURRENCY);
    }

    public static Forwarding toSlowSink(Place place, int concurrency) {
        var later = CompletableFuture.delayedExecutor(WaitingHandler.WAIT_MILLIS, MILLISECONDS, Runnable::run);
        return new Forwarding(place, () -> event -> CompletableFuture.runAsync(() -> {}, later), concurrency);
    }

    /** Publishes events of {@link Numbered#KEYS} subjects in turn, without an outbox. A forwarder must have run before. */
    public static void fill(Place place, int events) {
        try (var pool = place.pool(POOL);
                var tidings = application(pool).types(Numbered.class).build()) {
            tidings.start();
            for (int from = 0; from < events; from += PUBLISHED_TOGETHER)
                tidings.publisher()
                        .publishAll(IntStream.range(from, Math.min(events, from + PUBLISHED_TOGETHER))
                                .mapToObj(each -> Numbered.of(each % Numbered.KEYS, each / Numbered.KEYS))
                                .toList());
        }
    }

    private static Tidings.Builder application(HikariDataSource pool) {
        return Tidings.builder()
                .source("urn:tidings:benchmarks")
                .broker(PostgresBroker.of(pool))
                .format(CloudEventsJson.format());
    }

    @Override
    public Consuming consume(Tally tally) {
        var sink = sinks.get();
        Sink counting = event -> {
            tally.beginAt(System.nanoTime());
            return sink.send(event).thenRun(() -> tally.allDone(1));
        };
        var tidings = application(pool)
                .store(PostgresStore.of(pool, Schemas.READER))
                .subscribe(Subscription.of(Load.QUEUE)
                        .forward(Load.EXCHANGE, "#", counting)
                        .concurrency(concurrency))
                .build();
        tidings.start();
        return tidings::close;
    }

    @Override
    public String consuming() {
        return "a forwarder with a concurrency of " + concurrency + ", a pool of " + POOL + ", and a heap of "
                + (Runtime.getRuntime().maxMemory() >> 20) + " MB";
    }

    @Override
    public void close() {
        pool.close();
    }
}
