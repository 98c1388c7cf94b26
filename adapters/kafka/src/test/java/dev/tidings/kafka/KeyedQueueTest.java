package dev.tidings.kafka;

import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.contract.broker.KeyedQueueContract;

class KeyedQueueTest implements KeyedQueueContract {
    @Override
    public BrokerFixture fixture() {
        return new SharedKafka(builder -> builder.partitions(4));
    }
}
