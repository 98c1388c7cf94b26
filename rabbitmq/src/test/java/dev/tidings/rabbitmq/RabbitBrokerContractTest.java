package dev.tidings.rabbitmq;

import dev.tidings.testkit.contract.broker.BrokerContract;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.contract.broker.OrderedQueueContract;
import dev.tidings.testkit.contract.broker.TemporaryQueueContract;
import dev.tidings.testkit.rabbit.RabbitNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("rabbitmq")
class RabbitBrokerContractTest implements BrokerContract, OrderedQueueContract, TemporaryQueueContract {

    /** Not the shared node, because the contract stops it. It ends with the JVM. */
    private static final RabbitNode NODE = RabbitNode.start();

    @AutoClose
    private final CutConnections proxy = new CutConnections(NODE.port());

    @Override
    public BrokerFixture fixture() {
        return new BrokerBehindProxy(proxy, NODE::stop, NODE::restart);
    }
}
