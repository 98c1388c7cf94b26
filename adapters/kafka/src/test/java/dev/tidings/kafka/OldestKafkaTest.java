package dev.tidings.kafka;

import dev.tidings.fixtures.QueueAdminContract;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.kafkaserver.KafkaNode;
import dev.tidings.spi.Broker;
import dev.tidings.testkit.contract.broker.BrokerContract;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.contract.broker.KeyedQueueContract;
import dev.tidings.testkit.contract.broker.TemporaryQueueContract;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;

/** The contracts on the oldest supported server. */
@Tag("release-versions")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OldestKafkaTest {
    private final KafkaCluster kafka = KafkaCluster.at(Path.of("target", "kafka-" + UUID.randomUUID()), FreePort::take)
            .version("3.6.2")
            .start();

    @AfterAll
    void close() {
        kafka.close();
    }

    @Nested
    class WithoutKeys implements BrokerContract, TemporaryQueueContract, QueueAdminContract {
        @Override
        public BrokerFixture fixture() {
            return new Server(kafka, 1);
        }
    }

    @Nested
    @Tag("sample")
    class WithKeys implements KeyedQueueContract {
        @Override
        public BrokerFixture fixture() {
            return new Server(kafka, 4);
        }
    }

    private record Server(KafkaCluster kafka, int partitions) implements BrokerFixture {
        @Override
        public Broker connect() {
            return KafkaBroker.builder(kafka.bootstrapServers(), "test")
                    .partitions(partitions)
                    .build();
        }

        @Override
        public void dropConnections() {
            stop();
            start();
        }

        @Override
        public void stop() {
            kafka.nodes().forEach(KafkaNode::stop);
        }

        @Override
        public void start() {
            kafka.start();
        }
    }
}
