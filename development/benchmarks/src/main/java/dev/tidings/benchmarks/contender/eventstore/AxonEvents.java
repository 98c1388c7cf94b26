package dev.tidings.benchmarks.contender.eventstore;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.axonframework.eventhandling.DomainEventMessage;
import org.axonframework.eventhandling.GenericDomainEventMessage;
import org.axonframework.eventsourcing.eventstore.EmbeddedEventStore;
import org.axonframework.eventsourcing.eventstore.jdbc.JdbcEventStorageEngine;
import org.axonframework.eventsourcing.eventstore.jdbc.PostgresEventTableFactory;
import org.axonframework.serialization.Serializer;
import org.axonframework.serialization.json.JacksonSerializer;

/**
 * Axon Framework's JDBC event store with its own tables for PostgreSQL. Like a command handler with cached aggregates,
 * it runs one transaction per stream at a time and knows the stream's version.
 */
public final class AxonEvents extends EventStoreContender {

    private final Map<String, Aggregate> aggregates = new ConcurrentHashMap<>();
    private final HikariDataSource pool;
    private final Serializer serializer = JacksonSerializer.builder().build();
    private final EmbeddedEventStore store;

    public AxonEvents(Place place) {
        this.pool = place.pool(CONNECTIONS, Schemas.AXON);
        var transactions = new AxonTransactions(pool);
        var engine = JdbcEventStorageEngine.builder()
                .connectionProvider(transactions)
                .transactionManager(transactions)
                .eventSerializer(serializer)
                .snapshotSerializer(serializer)
                .build();
        engine.createSchema(PostgresEventTableFactory.INSTANCE);
        this.store = EmbeddedEventStore.builder().storageEngine(engine).build();
    }

    private static final class Aggregate {
        private long next; // guarded by this
    }

    @Override
    void append(String stream, List<Record> events) {
        var aggregate = aggregates.computeIfAbsent(stream, id -> new Aggregate());
        synchronized (aggregate) {
            var messages = new ArrayList<DomainEventMessage<?>>();
            for (var event : events)
                messages.add(new GenericDomainEventMessage<>("measured", stream, aggregate.next++, event));
            store.publish(messages);
        }
    }

    @Override
    public String publishing() {
        return "JdbcEventStorageEngine, JacksonSerializer; the versions of streams are cached";
    }

    @Override
    public void close() {
        store.shutDown();
        pool.close();
    }
}
