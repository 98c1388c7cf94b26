package dev.tidings.benchmarks.contender;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import java.util.stream.Stream;

/** Tidings with default settings, as the consumer of a queue in PostgreSQL. */
public final class QueueContender implements Contender {

    /** The default of HikariCP. */
    private static final int POOL = 10;

    private static final int PUBLISHED_TOGETHER = 1_000;

    private final Place place;
    private final HikariDataSource pool;
    private final Accounts accounts = new Accounts();

    public QueueContender(Place place) {
        this.place = place;
        this.pool = place.pool(POOL);
    }

    /** Publishes messages without an outbox. A consumer must have declared the queue. */
    public static void fill(Place place, int messages) {
        try (var pool = place.pool(POOL);
                var tidings = application(place, pool).types(Measured.class).build()) {
            tidings.start();
            for (int left = messages; left > 0; left -= PUBLISHED_TOGETHER)
                tidings.publisher()
                        .publishAll(Stream.generate(() -> TidingsContender.event(0))
                                .limit(Math.min(left, PUBLISHED_TOGETHER))
                                .toList());
        }
    }

    private static Tidings.Builder application(Place place, HikariDataSource pool) {
        return Tidings.builder()
                .source("urn:tidings:benchmarks")
                .broker(place.newBroker(pool))
                .format(CloudEventsJson.format());
    }

    @Override
    public Consuming consume(Tally tally) {
        var tidings = application(place, pool)
                .store(PostgresStore.of(pool, Schemas.READER))
                .subscribe(Subscription.of(Load.QUEUE).on(Measured.class, (message, tx) -> {
                    accounts.change(tx.connection());
                    tally.done(0);
                }))
                .build();
        tidings.start();
        return tidings::close;
    }

    @Override
    public String consuming() {
        return "default settings, inbox and one update a message; a pool of " + POOL;
    }

    @Override
    public void close() {
        pool.close();
    }
}
