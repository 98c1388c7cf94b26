package dev.tidings.benchmarks.contender;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;

/** Tidings as a consumer with the inbox, which handles each message once. */
public final class InboxContender implements Contender {

    public static final int BATCH = 50;

    /** Number of concurrent handlers that use the database. */
    public static final int CONNECTIONS = 8;

    /** Connections for relay and inbox, which use the same pool. */
    private static final int FURTHER_CONNECTIONS = 3;

    private final Place place;
    private final int batch;
    private final HikariDataSource pool;
    private final Accounts accounts = new Accounts();

    public InboxContender(Place place, int batch) {
        this.place = place;
        this.batch = batch;
        this.pool = place.pool(CONNECTIONS + FURTHER_CONNECTIONS);
    }

    @Override
    public Consuming consume(Tally tally) {
        var subscription = Subscription.of(Load.QUEUE)
                .on(Measured.class, (message, tx) -> {
                    accounts.change(tx.connection());
                    tally.done(message.data().sentAt());
                })
                .concurrency(CONNECTIONS)
                .batched(batch);
        var tidings = Instruments.on(Tidings.builder())
                .source("urn:tidings:benchmarks:reader")
                .broker(RabbitBroker.builder(place.broker()).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(pool, Schemas.own(Schemas.READER)))
                .subscribe(subscription)
                .build();
        tidings.start();
        return tidings::close;
    }

    @Override
    public String consuming() {
        return "concurrency " + CONNECTIONS + (batch > 1 ? ", batched(" + batch + ")" : "")
                + ", one update a message, the rows in turn; a pool of " + pool.getMaximumPoolSize();
    }

    @Override
    public void close() {
        pool.close();
    }
}
