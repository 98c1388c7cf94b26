package dev.tidings.testkit;

import static java.util.Objects.requireNonNull;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.Trouble;
import dev.tidings.spi.Broker;
import dev.tidings.spi.BrokerAdmin;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A broker client that passes every call on to another one. A test overrides the methods that it changes. As
 * thread-safe as the other client.
 */
public abstract class ForwardingBroker implements Broker {

    private final Broker broker;

    protected ForwardingBroker(Broker broker) {
        this.broker = requireNonNull(broker, "broker");
    }

    @Override
    public void start() {
        broker.start();
    }

    @Override
    public CompletionStage<Void> declare(Topology topology) {
        return broker.declare(topology);
    }

    @Override
    public Consumption consume(String queue, int prefetch, Consumer<Delivery> receiver) {
        return broker.consume(queue, prefetch, receiver);
    }

    @Override
    public Consumption consumeTemporary(
            String name, Set<Topology.Binding> bindings, int prefetch, TemporaryConsumer consumer) {
        return broker.consumeTemporary(name, bindings, prefetch, consumer);
    }

    @Override
    public Map<String, QueueDepth> depths(Collection<String> queues) {
        return broker.depths(queues);
    }

    @Override
    public BrokerStatus status() {
        return broker.status();
    }

    @Override
    public boolean takesMessages() {
        return broker.takesMessages();
    }

    @Override
    public List<BrokerCondition> conditions() {
        return broker.conditions();
    }

    @Override
    public void close() {
        broker.close();
    }

    @Override
    public Set<Capability> capabilities() {
        return broker.capabilities();
    }

    @Override
    public String system() {
        return broker.system();
    }

    @Override
    public int heldConnections() {
        return broker.heldConnections();
    }

    @Override
    public Map<String, Duration> ages(Collection<String> queues) {
        return broker.ages(queues);
    }

    @Override
    public BrokerAdmin admin() {
        return broker.admin();
    }

    @Override
    public List<Trouble> troubles() {
        return broker.troubles();
    }

    @Override
    public CompletionStage<PublishOutcome> publish(OutgoingMessage message, @Nullable String key, boolean mustRoute) {
        return broker.publish(message, key, mustRoute);
    }
}
