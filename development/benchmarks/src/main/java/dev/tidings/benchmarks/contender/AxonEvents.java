package dev.tidings.benchmarks.contender;

import com.zaxxer.hikari.HikariDataSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import org.axonframework.eventhandling.DomainEventMessage;
import org.axonframework.eventhandling.EventHandler;
import org.axonframework.eventhandling.GenericDomainEventMessage;
import org.axonframework.eventhandling.SimpleEventHandlerInvoker;
import org.axonframework.eventhandling.pooled.PooledStreamingEventProcessor;
import org.axonframework.eventhandling.tokenstore.jdbc.JdbcTokenStore;
import org.axonframework.eventhandling.tokenstore.jdbc.PostgresTokenTableFactory;
import org.axonframework.eventsourcing.eventstore.EmbeddedEventStore;
import org.axonframework.eventsourcing.eventstore.jdbc.JdbcEventStorageEngine;
import org.axonframework.eventsourcing.eventstore.jdbc.PostgresEventTableFactory;
import org.axonframework.serialization.Serializer;
import org.axonframework.serialization.json.JacksonSerializer;

/**
 * Axon Framework's JDBC event store with its own tables for PostgreSQL. Like a command handler with cached aggregates,
 * it runs one transaction per stream at a time and knows the stream's version.
 */
final class AxonEvents extends EventStoreContender {

    private static final int BATCH = 256;

    private final Map<String, Aggregate> aggregates = new ConcurrentHashMap<>();
    private final HikariDataSource pool;
    private final AxonTransactions transactions;
    private final Serializer serializer = JacksonSerializer.builder().build();
    private final EmbeddedEventStore store;
    private final JdbcTokenStore tokens;

    AxonEvents(Place place) {
        this.pool = place.pool(CONNECTIONS, Schemas.AXON);
        this.transactions = new AxonTransactions(pool);
        var engine = JdbcEventStorageEngine.builder()
                .connectionProvider(transactions)
                .transactionManager(transactions)
                .eventSerializer(serializer)
                .snapshotSerializer(serializer)
                .batchSize(BATCH)
                .build();
        engine.createSchema(PostgresEventTableFactory.INSTANCE);
        this.store = EmbeddedEventStore.builder().storageEngine(engine).build();
        this.tokens = JdbcTokenStore.builder()
                .connectionProvider(transactions)
                .serializer(serializer)
                .build();
        tokens.createSchema(PostgresTokenTableFactory.INSTANCE);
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

    /** Axon finds the handler through its annotation. */
    public record Counter(Tally tally) {
        @EventHandler
        public void on(Measured event) {
            tally.done(event.sentAt());
        }
    }

    @Override
    public Consuming consume(Tally tally) {
        var name = "bench-" + UUID.randomUUID();
        var coordinator = Executors.newSingleThreadScheduledExecutor();
        var worker = Executors.newSingleThreadScheduledExecutor();
        var processor = PooledStreamingEventProcessor.builder()
                .name(name)
                .eventHandlerInvoker(SimpleEventHandlerInvoker.builder()
                        .eventHandlers(new Counter(tally))
                        .build())
                .messageSource(store)
                .tokenStore(tokens)
                .transactionManager(transactions)
                .coordinatorExecutor(coordinator)
                .workerExecutor(worker)
                .initialSegmentCount(1)
                .batchSize(BATCH)
                .build();
        processor.start();
        return () -> {
            processor.shutDown();
            coordinator.shutdown();
            worker.shutdown();
        };
    }

    @Override
    public String publishing() {
        return "JdbcEventStorageEngine, JacksonSerializer; the versions of streams are cached";
    }

    @Override
    public String consuming() {
        return "PooledStreamingEventProcessor with one segment, batches of " + BATCH + " and JdbcTokenStore";
    }

    @Override
    public void close() {
        store.shutDown();
        pool.close();
    }
}
