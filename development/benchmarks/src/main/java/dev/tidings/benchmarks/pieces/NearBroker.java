package dev.tidings.benchmarks.pieces;

import static java.util.Objects.requireNonNull;

import dev.tidings.BrokerStatus;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A broker that confirms at once and stores nothing, so that benchmarks measure everything except the transport. */
final class NearBroker implements Broker {

    private volatile @Nullable Consumer<Delivery> receiver;

    /** Delivers to the consumer. */
    void deliver(Delivery delivery) {
        requireNonNull(receiver, "nobody consumes").accept(delivery);
    }

    @Override
    public void start() {}

    @Override
    public CompletionStage<Void> declare(Topology topology) {
        return CompletableFuture.allOf();
    }

    @Override
    public CompletionStage<PublishOutcome> publish(OutgoingMessage message) {
        return CompletableFuture.completedFuture(new PublishOutcome.Confirmed());
    }

    @Override
    public Consumption consume(String queue, int prefetch, Consumer<Delivery> to) {
        receiver = to;
        return new Consumption() {
            @Override
            public void close() {}

            @Override
            public void giveBack() {}
        };
    }

    @Override
    public Map<String, QueueDepth> depths(Collection<String> queues) {
        return Map.of();
    }

    @Override
    public BrokerStatus status() {
        return new BrokerStatus.Connected("near");
    }

    @Override
    public void close() {}
}
