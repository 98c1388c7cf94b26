package dev.tidings.testkit.contract.broker;

import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static java.util.Objects.requireNonNull;

import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.spi.Topology;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The calls to the consumer of a temporary queue. It acks each delivery at once. */
final class TemporaryReceived implements TemporaryConsumer {

    private final Received received = Received.acked();
    private final List<String> created = new CopyOnWriteArrayList<>();
    private final List<String> lost = new CopyOnWriteArrayList<>();
    private Broker.@Nullable Consumption consumption;

    private TemporaryReceived() {}

    static TemporaryReceived of(Broker broker, Names names) {
        var consumer = new TemporaryReceived();
        consumer.consumption =
                broker.consumeTemporary(names.queue(), names.topology().bindings(), 10, consumer);
        return consumer;
    }

    /** Declares the exchange, and returns when the queue is bound to it. */
    static TemporaryReceived bound(Broker broker, Names names) {
        declared(broker, Topology.empty().exchange(names.exchange()));
        var consumer = of(broker, names);
        eventually().until(consumer::isCreated);
        return consumer;
    }

    @Override
    public void created(String address) {
        created.add(address);
    }

    @Override
    public void delivered(Delivery delivery) {
        received.accept(delivery);
    }

    @Override
    public void lost(String address) {
        lost.add(address);
    }

    List<String> lost() {
        return lost;
    }

    boolean isCreated() {
        return !created.isEmpty();
    }

    /** Returns the address of the newest queue. */
    String address() {
        return created.getLast();
    }

    Received received() {
        return received;
    }

    void close() {
        requireNonNull(consumption).close();
    }
}
