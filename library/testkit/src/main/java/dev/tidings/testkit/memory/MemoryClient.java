package dev.tidings.testkit.memory;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.Trouble;
import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.CreatedQueues;
import dev.tidings.internal.broker.DeclaredTypes;
import dev.tidings.internal.broker.HostedService;
import dev.tidings.internal.broker.LocalDelivery;
import dev.tidings.internal.broker.PlainSideChannel;
import dev.tidings.internal.broker.Prefetches;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.internal.broker.QueueReaders;
import dev.tidings.internal.broker.ReaderTags;
import dev.tidings.internal.broker.Removal;
import dev.tidings.internal.broker.Routing;
import dev.tidings.internal.broker.Turns;
import dev.tidings.spi.Broker;
import dev.tidings.spi.BrokerAdmin;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One application's connection to the in-memory broker. */
final class MemoryClient implements Broker {

    private final InMemoryBroker broker;
    private final BrokerAdmin admin = new BrokerAdmin(
            new Queues(),
            Routing.BY_VERDICT,
            new ReaderTags(),
            QueueReaders.UNKNOWN,
            new Prefetches(),
            new Turns(),
            LocalDelivery.NEVER,
            DeclaredTypes.IGNORED,
            HostedService.Host.INDIFFERENT,
            new PlainSideChannel(this),
            new CreatedQueues());
    /**
     * Not from {@code Executors}: they register their executors with a cleaner, whose lock all simulations in a JVM
     * share.
     */
    private final ExecutorService connectionThread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofVirtual().name("memory-broker").factory());

    private final Map<Wish, MemoryReader> readers = new LinkedHashMap<>(); // guarded by broker
    private final ArrayList<Wish> wishes = new ArrayList<>(); // guarded by broker
    private final Map<Topology, CompletableFuture<Void>> declared = new LinkedHashMap<>(); // guarded by broker
    private boolean started; // guarded by broker
    private boolean closed; // guarded by broker

    MemoryClient(InMemoryBroker broker) {
        this.broker = broker;
    }

    /** A requested consumer, which outlives connections. Not a record, because two equal requests are two consumers. */
    private static final class Wish {

        private final String queue;
        private final int prefetch;
        private final Consumer<Delivery> receiver;
        private final @Nullable MemoryTemporary temporary;

        Wish(String queue, int prefetch, Consumer<Delivery> receiver, @Nullable MemoryTemporary temporary) {
            this.queue = queue;
            this.prefetch = prefetch;
            this.receiver = receiver;
            this.temporary = temporary;
        }

        /** Returns the broker's name for the queue. */
        String address() {
            return temporary == null ? queue : requireNonNullElse(temporary.address(), queue);
        }

        void deleteTemporary() {
            if (temporary != null) temporary.delete();
        }
    }

    @Override
    public void start() {
        synchronized (broker) {
            if (closed || started) return;
            started = true;
            connectionThread.execute(() -> {}); // starts the thread here, not at the first publish
            reconnect();
        }
    }

    @Override
    public CompletionStage<Void> declare(Topology topology) {
        synchronized (broker) {
            var done = declared.computeIfAbsent(topology, asked -> new CompletableFuture<>());
            reconnect();
            return done.copy();
        }
    }

    @Override
    public CompletionStage<PublishOutcome> publish(OutgoingMessage message, @Nullable String key, boolean mustRoute) {
        synchronized (broker) {
            var outcome = isUp() ? broker.route(message) : new PublishOutcome.NotSent("not connected");
            return CompletableFuture.completedStage(outcome);
        }
    }

    @Override
    public Consumption consume(String queue, int prefetch, Consumer<Delivery> receiver) {
        return consume(new Wish(queue, prefetch, receiver, null));
    }

    @Override
    public Consumption consumeTemporary(
            String name, Set<Topology.Binding> bindings, int prefetch, TemporaryConsumer consumer) {
        var temporary = new MemoryTemporary(broker, name, bindings, consumer, connectionThread);
        return consume(new Wish(name, prefetch, consumer::delivered, temporary));
    }

    private Consumption consume(Wish wish) {
        if (wish.prefetch < 1 || wish.prefetch > 65_535)
            throw new IllegalArgumentException("prefetch must be 1 to 65535: " + wish.prefetch);
        synchronized (broker) {
            wishes.add(wish);
            reconnect();
        }
        return new Consumption() {
            @Override
            public void close() {
                cancel(wish);
            }

            @Override
            public void giveBack() {
                MemoryClient.this.giveBack(wish);
            }
        };
    }

    @Override
    public Map<String, QueueDepth> depths(Collection<String> queues) {
        synchronized (broker) {
            var depths = new HashMap<String, QueueDepth>();
            if (!isUp()) return depths;
            for (var name : queues) {
                var queue = broker.queue(addressOf(name));
                if (queue != null) depths.put(name, queue.depth());
            }
            return depths;
        }
    }

    private String addressOf(String queue) {
        for (var wish : wishes) if (wish.queue.equals(queue)) return wish.address();
        return queue;
    }

    @Override
    public BrokerStatus status() {
        synchronized (broker) {
            if (closed || !started) return new BrokerStatus.Stopped();
            return broker.isRunning()
                    ? new BrokerStatus.Connected("in-memory broker")
                    : new BrokerStatus.Disconnected("the in-memory broker is stopped");
        }
    }

    @Override
    public List<BrokerCondition> conditions() {
        synchronized (broker) {
            if (!isUp()) return List.of();
            return wishes.stream()
                    .map(Wish::address)
                    .distinct()
                    .filter(queue -> !broker.isDeclared(queue))
                    .map(queue -> new BrokerCondition(
                            "consumer of " + queue, "the queue does not exist", "It begins once the queue exists"))
                    .toList();
        }
    }

    @Override
    public BrokerAdmin admin() {
        return admin;
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.QUEUE_ORDER, Capability.SHARED_MESSAGES, Capability.REDELIVERY_ON_DISCONNECT);
    }

    /** Metrics and traces of a test look like those of a service on RabbitMQ. */
    @Override
    public String system() {
        return "rabbitmq";
    }

    @Override
    public int heldConnections() {
        return 0;
    }

    @Override
    public Map<String, Duration> ages(Collection<String> queues) {
        return Map.of();
    }

    @Override
    public List<Trouble> troubles() {
        return List.of();
    }

    @Override
    public boolean takesMessages() {
        return status() instanceof BrokerStatus.Connected;
    }

    @Override
    public void close() {
        synchronized (broker) {
            if (closed) return;
            closed = true;
            disconnect();
            broker.leave(this);
        }
        connectionThread.shutdown();
    }

    int unsettled(String queue) {
        synchronized (broker) {
            int count = 0;
            for (var each : readers.entrySet())
                if (each.getKey().address().equals(queue))
                    count += each.getValue().unsettled();
            return count;
        }
    }

    void disconnect() {
        synchronized (broker) {
            readers.values().forEach(MemoryReader::close);
            readers.clear();
            wishes.forEach(Wish::deleteTemporary);
        }
    }

    void reconnect() {
        synchronized (broker) {
            if (!isUp()) return;
            declared.forEach((topology, done) -> {
                for (var queue : topology.queues())
                    if (!broker.isDeclared(queue)) admin.created().add(queue);
                broker.declare(topology);
                done.complete(null);
            });
            for (var wish : wishes) read(wish);
        }
    }

    private void read(Wish wish) {
        if (wish.temporary != null) wish.temporary.create();
        var queue = broker.queue(wish.address());
        if (queue == null || readers.containsKey(wish)) return;
        var reader = new MemoryReader(queue, wish.prefetch, wish.receiver, connectionThread);
        readers.put(wish, reader);
        queue.join(reader, () -> admin.turns().isTaken(wish.queue));
    }

    /** Stops deliveries. The reader stays, so that delivered messages can still be settled. */
    private void cancel(Wish wish) {
        synchronized (broker) {
            wishes.remove(wish);
            var reader = readers.get(wish);
            var queue = broker.queue(wish.address());
            if (reader != null && queue != null) queue.leave(reader);
            wish.deleteTemporary();
        }
    }

    private void giveBack(Wish wish) {
        synchronized (broker) {
            wishes.remove(wish);
            var reader = readers.remove(wish);
            if (reader != null) reader.close();
            wish.deleteTemporary();
        }
    }

    private boolean isUp() {
        return started && !closed && broker.isRunning();
    }

    private final class Queues implements QueueAdmin {

        @Override
        public @Nullable QueueDepth depthOf(String name) {
            synchronized (broker) {
                requireUp();
                var queue = broker.queue(name);
                return queue == null ? null : queue.depth();
            }
        }

        @Override
        public String claim(String queue, String owner) {
            synchronized (broker) {
                requireUp();
                return broker.owners.computeIfAbsent(queue, none -> owner);
            }
        }

        @Override
        public void disown(String queue, String owner) {
            synchronized (broker) {
                requireUp();
                broker.owners.remove(queue, owner);
            }
        }

        @Override
        public boolean movesBacklog() {
            return false;
        }

        @Override
        public void rebind(Set<Topology.Binding> removed, Set<Topology.Binding> added) {
            synchronized (broker) {
                forget(Removal.ofRebind(removed, added));
                broker.rebind(removed, added);
            }
        }

        @Override
        public void delete(String queue) {
            synchronized (broker) {
                var depth = depthOf(queue);
                if (depth != null && depth.consumers() > 0) throw Removal.hasConsumers(queue);
                forget(Removal.ofQueue(queue));
                broker.delete(queue);
            }
        }

        /** Keeps this client from declaring the parts again. */
        private void forget(Removal removal) {
            requireUp();
            var before = new LinkedHashMap<>(declared);
            declared.clear();
            before.forEach((topology, done) -> declared.put(removal.applyTo(topology), done));
        }

        private void requireUp() {
            if (!isUp()) throw new UnavailableException("no connection to the in-memory broker");
        }
    }
}
