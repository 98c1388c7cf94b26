package dev.tidings.kafka;

import dev.tidings.fixtures.QueueAdminContract;
import dev.tidings.testkit.contract.broker.BrokerContract;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.contract.broker.TemporaryQueueContract;
import org.junit.jupiter.api.Tag;

/** The messages of these cases have no keys, so they keep their order only in one partition. */
@Tag("faults")
class KafkaBrokerContractTest implements BrokerContract, TemporaryQueueContract, QueueAdminContract {
    @Override
    public BrokerFixture fixture() {
        return new SharedKafka(builder -> builder.partitions(1));
    }
}
