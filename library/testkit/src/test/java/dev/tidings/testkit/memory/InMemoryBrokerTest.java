package dev.tidings.testkit.memory;

import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.BrokerContract;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import dev.tidings.testkit.contract.broker.OrderedQueueContract;
import dev.tidings.testkit.contract.broker.Received;
import dev.tidings.testkit.contract.broker.TemporaryQueueContract;
import java.util.List;
import org.junit.jupiter.api.Test;

class InMemoryBrokerTest implements BrokerContract, OrderedQueueContract, TemporaryQueueContract {

    private final InMemoryBroker broker = InMemoryBroker.create();

    @Override
    public BrokerFixture fixture() {
        return broker;
    }

    @Test
    void two_equal_consumers_are_independent() {
        var broker = BrokerSteps.started(fixture());
        BrokerSteps.declared(broker, Topology.empty().queue("twins"));
        var received = Received.unsettled();

        broker.consume("twins", 1, received);
        broker.consume("twins", 1, received);
        for (var text : List.of("one", "other")) broker.publish(BrokerSteps.message("", "twins", text), null, true);

        BrokerSteps.eventually().until(() -> received.texts().equals(List.of("one", "other")));
        broker.close();
    }
}
