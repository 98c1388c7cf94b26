package dev.tidings.kafka;

import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;

import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class ThreeNodesTest {
    @Test
    void a_topic_gets_three_replicas_although_a_node_restarts(@TempDir Path directory) {
        try (var nodes = KafkaCluster.at(directory, FreePort::take).nodes(3).start();
                var broker = KafkaBroker.of(nodes.bootstrapServers(), "test");
                var cluster =
                        KafkaBroker.builder(nodes.bootstrapServers(), "test").cluster()) {
            broker.start();
            declared(broker, Topology.empty());
            nodes.nodes().getLast().stop();
            eventually()
                    .until(() -> Calls.answer(cluster.admin().describeCluster().nodes())
                                    .size()
                            == 2);

            declared(broker, Topology.empty().exchange("orders"));

            eventually()
                    .ignoreExceptions()
                    .until(() -> "2".equals(cluster.topics().setting("orders", "min.insync.replicas")));
        }
    }
}
