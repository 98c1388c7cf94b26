package dev.tidings.e2e.repair;

import dev.tidings.fixtures.BrokerAdmins;
import dev.tidings.internal.broker.Routing;
import dev.tidings.spi.Broker;
import dev.tidings.spi.BrokerAdmin;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.ForwardingBroker;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A broker on which somebody else binds the queues, each with one key, whatever their service declares. */
final class HandBound extends ForwardingBroker {

    private final String key;

    HandBound(Broker broker, String key) {
        super(broker);
        this.key = key;
    }

    @Override
    public CompletionStage<Void> declare(Topology topology) {
        var bindings = topology.bindings().stream()
                .map(each ->
                        each.pattern().endsWith("*") ? new Topology.Binding(each.exchange(), key, each.queue()) : each)
                .collect(Collectors.toSet());
        return super.declare(new Topology(topology.exchanges(), topology.queues(), topology.orderedQueues(), bindings));
    }

    @Override
    public BrokerAdmin admin() {
        var routing = super.admin().routing();
        return BrokerAdmins.with(super.admin(), super.admin().queues(), new Routing() {
            @Override
            public @Nullable Identity identity() {
                return routing.identity();
            }

            @Override
            public boolean binds(String queue) {
                return false;
            }
        });
    }
}
