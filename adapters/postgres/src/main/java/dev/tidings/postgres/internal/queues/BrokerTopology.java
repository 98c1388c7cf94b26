package dev.tidings.postgres.internal.queues;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.broker.KnownTopology;
import dev.tidings.internal.broker.KnownTopology.Kind;
import dev.tidings.internal.broker.KnownTopology.Part;
import dev.tidings.internal.broker.Removal;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.spi.Environment;
import dev.tidings.spi.Topology;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The topology that a client declares in each session, because another server may lack it. Thread-safe. */
final class BrokerTopology {

    private final Database database;
    private final BrokerStatements statements;
    private final Queue<CompletableFuture<Void>> requests = new ConcurrentLinkedQueue<>();
    private final AtomicReference<Topology> wanted = new AtomicReference<>(Topology.empty());
    private final ReadWriteLock declaring = new ReentrantReadWriteLock();
    private final KnownTopology known = new KnownTopology(Environment.system());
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
            for (var binding : wanted().bindings()) if (removal.includes(binding)) known.forget(Part.of(binding));
            wanted.updateAndGet(removal::applyTo);
        } finally {
            declaring.writeLock().unlock();
        }
    }

    KnownTopology known() {
        return known;
    }

    Topology wanted() {
        return requireNonNull(wanted.get());
    }

    boolean isOrdered(String queue) {
        return wanted().orderedQueues().contains(queue);
    }

    boolean isDeclaredIn(BrokerSession session) {
        return requests.isEmpty() && session.equals(declaredIn) && !known.isMarkerDue();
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

    /** Looks for the known parts first, because a declaration would hide their loss. */
    private boolean declare(Connection connection) throws SQLException {
        var topology = wanted();
        var marker = known.marker();
        var parts = new ArrayList<Part>();
        for (var name : topology.exchanges()) parts.add(new Part(Kind.EXCHANGE, name));
        for (var name : topology.queues()) parts.add(new Part(Kind.QUEUE, name));
        for (var binding : topology.bindings()) parts.add(Part.of(binding));
        var expected = Stream.concat(Stream.ofNullable(marker), parts.stream())
                .filter(known::expects)
                .toList();
        if (!expected.isEmpty()) for (var part : statements.missing(connection, expected)) known.missed(part, true);
        if (marker != null && known.isMarkerDue()) {
            topology = topology.exchange(marker.name());
            parts.add(marker);
        }
        boolean answer = statements.declare(connection, topology);
        parts.forEach(known::found);
        return answer;
    }

    /** Reports the bindings that somebody has deleted. It leaves them deleted, because that may be meant. */
    void lookForBindings(Connection connection, BrokerSession session) throws SQLException {
        if (!isDeclaredIn(session) || !declaring.readLock().tryLock()) return;
        try {
            var bindings = wanted().bindings().stream()
                    .map(Part::of)
                    .filter(known::isPresent)
                    .toList();
            if (bindings.isEmpty()) return;
            var missing = database.callOn(connection, open -> statements.missing(open, bindings));
            for (var part : bindings) {
                if (missing.contains(part)) known.missed(part, false);
                else known.found(part);
            }
        } finally {
            declaring.readLock().unlock();
        }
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
