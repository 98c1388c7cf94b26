package dev.tidings.internal.broker;

import dev.tidings.BrokerRefusalException;
import dev.tidings.ConfigurationException;
import dev.tidings.MessageProperties;
import dev.tidings.UnavailableException;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.spi.Topology;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The side channel of a broker that refuses nobody. It uses ordinary exchanges and temporary queues. Thread-safe. */
public final class PlainSideChannel implements SideChannel {

    private static final int PREFETCH = 16;
    private static final int SURELY_FITS = 2 << 20;

    private final Broker broker;
    private final Set<String> declared = ConcurrentHashMap.newKeySet();

    public PlainSideChannel(Broker broker) {
        this.broker = broker;
    }

    @Override
    public Listener listener(Set<String> exchanges, String key, BiConsumer<String, byte[]> receiver) {
        return new Queue(exchanges, key, receiver);
    }

    @Override
    public boolean send(String exchange, String key, byte[] body) {
        declare(Set.of(exchange));
        var properties =
                new MessageProperties("application/octet-stream", null, null, null, null, null, null, null, Map.of());
        var verdict = broker.publish(new OutgoingMessage(exchange, key, properties, body), null, false);
        return switch (verdict.toCompletableFuture().join()) {
            case PublishOutcome.Confirmed _, PublishOutcome.Unroutable _, PublishOutcome.Unknown _ -> true;
            case PublishOutcome.NotSent(var reason) -> throw new UnavailableException(reason);
            case PublishOutcome.Refused(var reason) -> {
                if (body.length > SURELY_FITS) yield false;
                declared.remove(exchange); // somebody may have deleted it
                throw new UnavailableException(reason);
            }
        };
    }

    private void declare(Set<String> exchanges) {
        if (!declared.addAll(exchanges)) return;
        var unused = broker.declare(new Topology(exchanges, Set.of(), Set.of(), Set.of()));
    }

    @Override
    public String grants(Set<String> read, Set<String> written) {
        return "The service needs a temporary queue on the exchanges " + read + ", and must publish to " + written
                + ".";
    }

    private final class Queue implements Listener, TemporaryConsumer {

        private final Set<String> exchanges;
        private final String key;
        private final BiConsumer<String, byte[]> receiver;
        private final Set<String> addresses = ConcurrentHashMap.newKeySet();
        private Broker.@Nullable Consumption consumption;

        Queue(Set<String> exchanges, String key, BiConsumer<String, byte[]> receiver) {
            this.exchanges = exchanges;
            this.key = key;
            this.receiver = receiver;
        }

        @Override
        public boolean connect() {
            if (consumption == null) consumption = consume();
            return !addresses.isEmpty();
        }

        private Broker.Consumption consume() {
            var name = "tidings.healing." + key;
            var bindings = new HashSet<Topology.Binding>();
            for (var exchange : exchanges)
                for (var each : List.of(key, TO_ALL)) bindings.add(new Topology.Binding(exchange, each, name));
            declare(exchanges);
            try {
                return broker.consumeTemporary(name, bindings, PREFETCH, this);
            } catch (ConfigurationException e) {
                throw new BrokerRefusalException(String.valueOf(e.getMessage()), e);
            }
        }

        @Override
        public void close() {
            if (consumption != null) consumption.giveBack();
        }

        @Override
        public void created(String address) {
            addresses.add(address);
        }

        @Override
        public void delivered(Delivery delivery) {
            delivery.ack();
            receiver.accept(delivery.message().exchange(), delivery.message().body());
        }

        @Override
        public void lost(String address) {
            addresses.remove(address);
        }
    }
}
