package dev.tidings.testkit.memory;

import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.BrokerContract;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.internal.memory.TopicPattern;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory broker for tests. It passes {@link BrokerContract}. Applications exchange messages if they connect to
 * the same instance. Thread-safe.
 */
public final class InMemoryBroker implements BrokerFixture {

    private final Map<String, MemoryQueue> queues = new HashMap<>(); // guarded by this
    final Map<String, String> owners = new HashMap<>(); // by queue; guarded by this
    private final Set<String> exchanges = new HashSet<>(); // guarded by this
    private final Set<Topology.Binding> bindings = new LinkedHashSet<>(); // guarded by this
    private final Set<MemoryClient> clients = new LinkedHashSet<>(); // guarded by this
    private long temporaries; // guarded by this
    private boolean running = true; // guarded by this

    private InMemoryBroker() {}

    /** Creates a running broker without queues. */
    public static InMemoryBroker create() {
        return new InMemoryBroker();
    }

    @Override
    public synchronized Broker connect() {
        var client = new MemoryClient(this);
        clients.add(client);
        return client;
    }

    @Override
    public synchronized void dropConnections() {
        clients.forEach(MemoryClient::disconnect);
        clients.forEach(MemoryClient::reconnect);
    }

    @Override
    public synchronized void stop() {
        running = false;
        clients.forEach(MemoryClient::disconnect);
    }

    @Override
    public synchronized void start() {
        running = true;
        clients.forEach(MemoryClient::reconnect);
    }

    /** Returns how many messages in a queue wait for delivery; 0 if the queue does not exist. */
    public synchronized int waiting(String queue) {
        var found = queues.get(queue);
        return found == null ? 0 : found.waiting();
    }

    /** Returns how many messages of a queue are delivered but not settled. */
    public synchronized int unsettled(String queue) {
        return clients.stream().mapToInt(client -> client.unsettled(queue)).sum();
    }

    /** Returns the names of all queues. */
    public synchronized Set<String> queues() {
        return Set.copyOf(queues.keySet());
    }

    /** Returns whether the queue exists. */
    public synchronized boolean isDeclared(String queue) {
        return queues.containsKey(queue);
    }

    /** Deletes the waiting messages of a queue, as a purge does. Returns their number. */
    public synchronized int purge(String queue) {
        var found = queues.get(queue);
        return found == null ? 0 : found.purge();
    }

    synchronized boolean isRunning() {
        return running;
    }

    synchronized void declare(Topology topology) {
        exchanges.addAll(topology.exchanges());
        var ordered = topology.orderedQueues();
        topology.queues()
                .forEach(name -> queues.computeIfAbsent(name, fresh -> new MemoryQueue(fresh, ordered.contains(name))));
        bindings.addAll(topology.bindings());
    }

    /** Returns the address of the new queue; null if an exchange is missing. */
    synchronized @Nullable String createTemporary(String name, Set<Topology.Binding> wanted) {
        if (!wanted.stream().allMatch(binding -> exchanges.contains(binding.exchange()))) return null;
        var address = name + ".tmp-" + HexFormat.of().toHexDigits(++temporaries, 10);
        queues.put(address, new MemoryQueue(name, false));
        for (var binding : wanted) bindings.add(new Topology.Binding(binding.exchange(), binding.pattern(), address));
        return address;
    }

    synchronized void delete(String queue) {
        queues.remove(queue);
        bindings.removeIf(binding -> binding.queue().equals(queue));
    }

    synchronized void rebind(Set<Topology.Binding> removed, Set<Topology.Binding> added) {
        bindings.removeAll(removed);
        for (var binding : added) exchanges.add(binding.exchange());
        bindings.addAll(added);
    }

    synchronized PublishOutcome route(OutgoingMessage message) {
        if (!message.exchange().isEmpty() && !exchanges.contains(message.exchange()))
            return new PublishOutcome.Refused("no exchange '" + message.exchange() + "'");
        var targets = targets(message);
        if (targets.isEmpty()) return new PublishOutcome.Unroutable(message.exchange(), message.routingKey());
        targets.forEach(queue -> queue.add(message));
        return new PublishOutcome.Confirmed();
    }

    synchronized @Nullable MemoryQueue queue(String name) {
        return queues.get(name);
    }

    synchronized void leave(MemoryClient client) {
        clients.remove(client);
    }

    private Set<MemoryQueue> targets(OutgoingMessage message) {
        var targets = new LinkedHashSet<MemoryQueue>();
        if (message.exchange().isEmpty()) add(targets, message.routingKey());
        for (var binding : bindings)
            if (binding.exchange().equals(message.exchange())
                    && new TopicPattern(binding.pattern()).matches(message.routingKey())) add(targets, binding.queue());
        return targets;
    }

    private void add(Set<MemoryQueue> targets, String queue) {
        var found = queues.get(queue);
        if (found != null) targets.add(found);
    }
}
