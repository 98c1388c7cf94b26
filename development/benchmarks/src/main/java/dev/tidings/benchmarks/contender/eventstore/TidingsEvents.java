package dev.tidings.benchmarks.contender.eventstore;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Tidings;
import dev.tidings.benchmarks.contender.Measured;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import java.util.List;

/** Tidings' event store. */
public final class TidingsEvents extends EventStoreContender {

    private final HikariDataSource pool;
    private final boolean passesTransaction;
    private final Tidings tidings;

    /** @param passesTransaction false to let each append commit by itself */
    public TidingsEvents(Place place, String schema, boolean passesTransaction) {
        this.passesTransaction = passesTransaction;
        this.pool = place.pool(CONNECTIONS);
        this.tidings = Tidings.builder()
                .source("urn:tidings:benchmarks")
                .broker(RabbitBroker.builder(place.broker()).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(pool, Schemas.own(schema)))
                .types(Measured.class)
                .build();
    }

    @Override
    void append(String stream, List<Record> events) {
        var id = StreamId.of("measured", stream);
        if (passesTransaction)
            tidings.inTransaction(tx -> tidings.events().append(tx, id, ExpectedVersion.any(), events));
        else tidings.events().append(id, ExpectedVersion.any(), events);
    }

    @Override
    public String publishing() {
        return passesTransaction
                ? "append(tx, …) in inTransaction; any version is expected"
                : "append(stream, …), which commits in the same round trip; any version is expected";
    }

    @Override
    public void close() {
        tidings.close();
        pool.close();
    }
}
