package dev.tidings.internal.monitoring;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.Trouble;
import dev.tidings.spi.Broker;
import dev.tidings.spi.BrokerAdmin;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.Environment;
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

/** Reports the publishes and deliveries of a broker to the listeners. Thread-safe. */
public final class ObservedBroker implements Broker {

    private final Broker broker;
    private final Listeners listeners;
    private final Environment environment;

    private ObservedBroker(Broker broker, Listeners listeners, Environment environment) {
        this.broker = broker;
        this.listeners = listeners;
        this.environment = environment;
    }

    /** Returns the broker itself if there are no listeners. */
    public static Broker of(Broker broker, Listeners listeners, Environment environment) {
        return listeners.isActive() ? new ObservedBroker(broker, listeners, environment) : broker;
    }

    @Override
    public CompletionStage<PublishOutcome> publish(OutgoingMessage message, @Nullable String key, boolean mustRoute) {
        return observed(message, environment.nanoTime(), broker.publish(message, key, mustRoute));
    }

    private CompletionStage<PublishOutcome> observed(
            OutgoingMessage message, long began, CompletionStage<PublishOutcome> verdict) {
        return verdict.thenApply(outcome -> {
            listeners.published(message, outcome, Duration.ofNanos(environment.nanoTime() - began));
            return outcome;
        });
    }

    @Override
    public Consumption consume(String queue, int prefetch, Consumer<Delivery> receiver) {
        return broker.consume(queue, prefetch, delivery -> {
            listeners.delivered(delivery.message());
            receiver.accept(delivery);
        });
    }

    @Override
    public Consumption consumeTemporary(
            String name, Set<Topology.Binding> bindings, int prefetch, TemporaryConsumer consumer) {
        return broker.consumeTemporary(name, bindings, prefetch, new TemporaryConsumer() {
            @Override
            public void created(String address) {
                consumer.created(address);
            }

            @Override
            public void delivered(Delivery delivery) {
                listeners.delivered(delivery.message());
                consumer.delivered(delivery);
            }

            @Override
            public void lost(String address) {
                consumer.lost(address);
            }
        });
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
    public Map<String, QueueDepth> depths(Collection<String> queues) {
        return broker.depths(queues);
    }

    @Override
    public BrokerStatus status() {
        return broker.status();
    }

    @Override
    public List<BrokerCondition> conditions() {
        return broker.conditions();
    }

    @Override
    public boolean takesMessages() {
        return broker.takesMessages();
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
}
