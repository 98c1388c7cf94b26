package dev.tidings.shop.demo;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Topology;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The demo's own client of the transport, for the event feed and the depths of queues. */
record QueueClient(Broker broker, @Nullable HikariDataSource pool) implements AutoCloseable {

    static final Set<String> EXCHANGES = Set.of("user.events", "email.events", "order.events", "inventory.events");

    private static final String NAME = "tidings demo";
    private static final int CONNECTIONS = 4;
    private static final int PATIENCE_SECONDS = 60;

    /**
     * Connects, and declares the exchanges.
     *
     * @param broker null unless the transport is RabbitMQ
     * @param kafka null unless the transport is Kafka
     */
    static QueueClient open(@Nullable URI broker, @Nullable String kafka, DatabaseAccess database) {
        var client = of(broker, kafka, database);
        try {
            client.broker.start();
            client.await(
                    "declare its exchanges",
                    client.broker.declare(new Topology(EXCHANGES, Set.of(), Set.of(), Set.of())));
            return client;
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    private static QueueClient of(@Nullable URI broker, @Nullable String kafka, DatabaseAccess database) {
        if (kafka != null) return new QueueClient(KafkaBroker.of(kafka, NAME), null);
        if (broker == null) return in(database);
        return new QueueClient(RabbitBroker.builder(broker).connectionName(NAME).build(), null);
    }

    private static QueueClient in(DatabaseAccess database) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(database.jdbcUrl());
        pool.setUsername(database.user());
        pool.setPassword(database.password());
        pool.setMaximumPoolSize(CONNECTIONS);
        pool.setPoolName(NAME);
        pool.addDataSourceProperty("ApplicationName", NAME);
        return new QueueClient(PostgresBroker.of(pool), pool);
    }

    /** @throws DemoException if the step fails, or takes more than a minute */
    void await(String purpose, CompletionStage<?> step) {
        try {
            step.toCompletableFuture()
                    .copy()
                    .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            var reason = e.getCause() instanceof TimeoutException
                    ? "no answer within " + PATIENCE_SECONDS + " s, " + state()
                    : e.getMessage();
            throw new DemoException("The demo cannot " + purpose + ": " + reason, e);
        }
    }

    String state() {
        return "status=" + broker.status() + " conditions=" + broker.conditions();
    }

    @Override
    public void close() {
        broker.close();
        if (pool != null) pool.close();
    }
}
