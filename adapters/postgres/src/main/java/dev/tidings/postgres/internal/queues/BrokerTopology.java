package dev.tidings.postgres.internal.queues;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.broker.CreatedQueues;
import dev.tidings.internal.broker.Removal;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.spi.Topology;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/** The topology that a client declares in each session, because another server may lack it. Thread-safe. */
final class BrokerTopology {

    private final Database database;
    private final BrokerStatements statements;
    private final Queue<CompletableFuture<Void>> requests = new ConcurrentLinkedQueue<>();
    private final AtomicReference<Topology> wanted = new AtomicReference<>(Topology.empty());
    private final ReadWriteLock declaring = new ReentrantReadWriteLock();
    private final CreatedQueues created = new CreatedQueues();
    private volatile @Nullable BrokerSession declaredIn;

    BrokerTopology(Database database, BrokerStatements statements) {
        this.database = database;
        this.statements = statements;
    }

    CompletionStage<Void> add(Topology more) {
        wanted.accumulateAndGet(more, Topology::and);
        var request = new CompletableFuture<Void>();
        requests.add(request);
        return request.copy();
    }

    /** Waits for running declarations, which could bring the parts back. */
    void remove(Removal removal) {
        declaring.writeLock().lock();
        try {
            wanted.updateAndGet(removal::applyTo);
        } finally {
            declaring.writeLock().unlock();
        }
    }

    CreatedQueues created() {
        return created;
    }

    Topology wanted() {
        return requireNonNull(wanted.get());
    }

    boolean isOrdered(String queue) {
        return wanted().orderedQueues().contains(queue);
    }

    boolean isDeclaredIn(BrokerSession session) {
        return requests.isEmpty() && session.equals(declaredIn);
    }

    /** Two threads may declare at the same time, which does no harm. */
    void declareOn(Connection connection, BrokerSession session) throws SQLException {
        if (isDeclaredIn(session)) return;
        var served = List.copyOf(requests);
        declaring.readLock().lock();
        try {
            database.callOn(connection, this::declare);
        } finally {
            declaring.readLock().unlock();
        }
        declaredIn = session;
        for (var each : served) each.complete(null);
        requests.removeIf(CompletableFuture::isDone);
    }

    private boolean declare(Connection connection) throws SQLException {
        var topology = wanted();
        if (!topology.queues().isEmpty())
            statements.missing(connection, topology.queues()).forEach(created::add);
        return statements.declare(connection, topology);
    }

    /** Declares again, because somebody may have deleted a queue. */
    void forget() {
        declaredIn = null;
    }

    /** Fails the open requests. The client still declares their topology when it can. */
    void refuse(ConfigurationException why) {
        forget();
        for (var each : requests) each.completeExceptionally(why);
    }
}
