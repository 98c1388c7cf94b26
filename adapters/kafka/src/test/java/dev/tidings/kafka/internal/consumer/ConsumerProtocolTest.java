package dev.tidings.kafka.internal.consumer;

import dev.tidings.kafka.SharedKafka;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.contract.broker.KeyedQueueContract;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** The group protocol of KIP-848, which has a client of its own. */
@Tag("faults")
class ConsumerProtocolTest implements KeyedQueueContract {
    @Override
    public BrokerFixture fixture() {
        return new SharedKafka(builder -> builder.partitions(4).consumer(Map.of("group.protocol", "consumer")));
    }
}
