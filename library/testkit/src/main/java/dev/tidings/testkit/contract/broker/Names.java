package dev.tidings.testkit.contract.broker;

import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.Topology;
import java.util.UUID;

/** Unique names for one case. */
public record Names(String exchange, String key, String queue) {

    public static Names fresh() {
        var unique = UUID.randomUUID().toString().substring(0, 8);
        return new Names("contract" + unique + ".events", "contract.happened", "contract." + unique + ".queue");
    }

    public Topology topology() {
        return Topology.empty().bind(exchange, key, queue);
    }

    public OutgoingMessage message(String text) {
        return BrokerSteps.message(exchange, key, text);
    }
}
