package dev.tidings.testkit.memory;

import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.spi.Topology;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The queues of one temporary consumer: a new one for each connection. Guarded by the broker. */
final class MemoryTemporary {

    private final InMemoryBroker broker;
    private final String name;
    private final Set<Topology.Binding> bindings;
    private final TemporaryConsumer consumer;
    private final Executor connectionThread;
    private @Nullable String address;

    MemoryTemporary(
            InMemoryBroker broker,
            String name,
            Set<Topology.Binding> bindings,
            TemporaryConsumer consumer,
            Executor connectionThread) {
        this.broker = broker;
        this.name = name;
        this.bindings = Set.copyOf(bindings);
        this.consumer = consumer;
        this.connectionThread = connectionThread;
    }

    /** Returns the broker's name for the current queue; null if there is none. */
    @Nullable
    String address() {
        return address;
    }

    /** Creates a queue, unless there is one or an exchange is missing. */
    void create() {
        if (address != null) return;
        var created = broker.createTemporary(name, bindings);
        address = created;
        if (created != null) connectionThread.execute(() -> consumer.created(created));
    }

    void delete() {
        var deleted = address;
        if (deleted == null) return;
        address = null;
        broker.delete(deleted);
        connectionThread.execute(() -> consumer.lost(deleted));
    }
}
