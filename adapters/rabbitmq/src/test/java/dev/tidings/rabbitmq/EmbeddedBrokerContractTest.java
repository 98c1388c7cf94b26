package dev.tidings.rabbitmq;

import dev.tidings.fixtures.QueueAdminContract;
import dev.tidings.testkit.contract.broker.BrokerContract;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.contract.broker.TemporaryQueueContract;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

/** The same client on Qpid, which declares, returns and nacks in another way than RabbitMQ. */
@Tag("release-contracts")
class EmbeddedBrokerContractTest implements BrokerContract, TemporaryQueueContract, QueueAdminContract {

    @AutoClose
    private final CutConnections proxy =
            new CutConnections(SharedBroker.started().port());

    /** The embedded broker compares no arguments. */
    @Override
    public boolean recordsOwners() {
        return false;
    }

    @Override
    public BrokerFixture fixture() {
        return new BrokerBehindProxy(proxy, SharedBroker::stop, SharedBroker::started);
    }
}
