package dev.tidings.postgres.internal.queues;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.broker.PrefetchWindow;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.spi.Topology;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The wish to consume a queue. It has one {@link BrokerConsumer} in each session. Thread-safe. */
final class BrokerConsumption implements Broker.Consumption {

    /** The bindings and the owner of a temporary queue. */
    record Temporary(Set<Topology.Binding> bindings, TemporaryConsumer owner) {}

    private final String name;
    private final PrefetchWindow window;
    private final Consumer<Delivery> receiver;
    private final @Nullable Temporary temporary;
    private final Runnable changed;
    private volatile @Nullable BrokerConsumer consumer;
    private volatile boolean isClosed;
    private volatile boolean isGivenBack;
    private volatile boolean maySubscribe = true;

    BrokerConsumption(
            String name,
            PrefetchWindow window,
            Consumer<Delivery> receiver,
            @Nullable Temporary temporary,
            Runnable changed) {
        if (window.wide() < 1 || window.wide() > 65_535)
            throw new IllegalArgumentException("prefetch must be 1 to 65535: " + window.wide());
        this.name = name;
        this.window = window;
        this.receiver = receiver;
        this.temporary = temporary;
        this.changed = changed;
    }

    String name() {
        return name;
    }

    PrefetchWindow window() {
        return window;
    }

    Consumer<Delivery> receiver() {
        return receiver;
    }

    @Nullable
    BrokerConsumer consumer() {
        return consumer;
    }

    boolean isClosed() {
        return isClosed;
    }

    boolean isGivenBack() {
        return isGivenBack;
    }

    boolean needsConsumer() {
        return consumer == null && !isClosed && maySubscribe;
    }

    /** Each heartbeat allows one attempt, so that neither a missing queue nor a failing receiver causes a busy loop. */
    void allowAttempt() {
        maySubscribe = true;
    }

    BrokerConsumer.Request request(BrokerSession session, UUID id, boolean isExclusive) {
        maySubscribe = false;
        if (temporary == null) return new BrokerConsumer.Request(session, id, name, isExclusive, null);
        // A reply address has at most 255 characters.
        var address = name + ".tmp-" + Long.toString(id.getLeastSignificantBits() >>> 13, 36);
        return new BrokerConsumer.Request(session, id, address, false, temporary.bindings());
    }

    void subscribed(BrokerConsumer.Request request, long queue) {
        consumer = new BrokerConsumer(this, request, queue, changed);
        if (temporary != null) temporary.owner().created(request.address());
    }

    void unsubscribed() {
        var last = requireNonNull(consumer);
        last.end();
        consumer = null;
        if (temporary != null && !isClosed) temporary.owner().lost(last.address());
    }

    @Override
    public void close() {
        isClosed = true;
        if (temporary != null) isGivenBack = true;
        changed.run();
    }

    @Override
    public void giveBack() {
        isGivenBack = true;
        close();
    }
}
