package dev.tidings.kafka.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release-large")
class ReplicasTest {
    @Test
    void weak_topics_and_a_stopped_node_are_reported_and_other_queues_keep_their_depths(@TempDir Path directory) {
        try (var kafka = KafkaCluster.at(directory, FreePort::take).nodes(3).start();
                var admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()));
                var broker = KafkaBroker.builder(kafka.bootstrapServers(), "test")
                        .partitions(1)
                        .build()) {
            await().until(() -> Calls.answer(admin.describeCluster().nodes()).size() == 3);
            Calls.answer(admin.createTopics(
                            List.of(new NewTopic("lone", Map.of(0, List.of(2))), new NewTopic("lax", 1, (short) 3)))
                    .all());
            broker.start();
            var topology = Topology.empty();
            for (var name : List.of("lone", "lax", "safe"))
                topology = topology.exchange(name).queue(name).bind(name, "#", name);
            BrokerSteps.declared(broker, topology);
            await().untilAsserted(() -> assertThat(broker.troubles())
                    .containsExactly(
                            few("lax", "min.insync.replicas is 1, so one node alone may confirm a record"),
                            few("lone", "its replication factor is 1 in a cluster of 3 nodes")));
            await().untilAsserted(() ->
                    assertThat(broker.depths(List.of("lone", "safe"))).hasSize(2));

            kafka.nodes().getLast().stop();

            await().untilAsserted(() -> assertThat(broker.troubles())
                    .contains(few("safe", "replicas are out of sync in 1 of 1 partitions")));
            await().untilAsserted(() ->
                    assertThat(broker.depths(List.of("lone", "safe"))).containsOnlyKeys("safe"));
        }
    }

    private static Trouble few(String topic, String reason) {
        return TroubleKind.REPLICAS_FEW.at(topic, 1, reason);
    }
}
