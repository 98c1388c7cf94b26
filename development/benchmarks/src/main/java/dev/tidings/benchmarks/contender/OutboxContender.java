package dev.tidings.benchmarks.contender;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.RelaySettings;
import dev.tidings.Tidings;
import dev.tidings.benchmarks.contender.WatchedStore.Watch;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;

/** Tidings' outbox: publishes in transactions, or relays waiting rows. */
public final class OutboxContender implements Contender {

    private final Place place;
    private final HikariDataSource pool;

    public OutboxContender(Place place) {
        this.place = place;
        this.pool = place.pool(Writers.COUNT + 2);
    }

    @Override
    public void publish(Pace pace, Tally tally) throws Exception {
        var writers = new Writers(tally);
        try (var tidings = started(new Watch() {
            @Override
            public void gone(int rows) {
                writers.gone(rows);
            }
        })) {
            writers.run(pace.seconds(), () -> tidings.inTransaction(tx -> tx.publish(TidingsContender.event(0))));
        }
    }

    /** Relays waiting rows. The latencies are those of the claims. */
    @Override
    public Consuming consume(Tally tally) {
        var relaying = started(new Watch() {
            @Override
            public void claimed(long askedAt, long nanos) {
                tally.beginAt(askedAt);
                tally.took(nanos);
            }

            @Override
            public void gone(int rows) {
                tally.allDone(rows);
            }
        });
        return relaying::close;
    }

    private Tidings started(Watch watch) {
        var tidings = Instruments.on(Tidings.builder())
                .source("urn:tidings:benchmarks")
                .broker(RabbitBroker.builder(place.broker()).build())
                .format(CloudEventsJson.format())
                .store(WatchedStore.of(PostgresStore.of(pool, Schemas.own(Schemas.SCHEMA)), watch))
                .types(Measured.class)
                .build();
        tidings.start();
        return tidings;
    }

    @Override
    public String publishing() {
        return Writers.COUNT + " threads, transact(tx -> tx.publish(record)), " + TidingsContender.SUBJECTS
                + " subjects, the relay in the same process, batches of " + RelaySettings.DEFAULT.batch();
    }

    @Override
    public String consuming() {
        return "the relay alone, batches of " + RelaySettings.DEFAULT.batch();
    }

    @Override
    public void close() {
        pool.close();
    }
}
