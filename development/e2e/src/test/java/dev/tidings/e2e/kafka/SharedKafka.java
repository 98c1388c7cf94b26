package dev.tidings.e2e.kafka;

import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One node for all tests of this JVM. It ends with the JVM. */
public final class SharedKafka {
    private static @Nullable KafkaCluster cluster;

    private SharedKafka() {}

    public static synchronized String servers() {
        if (cluster == null)
            cluster = KafkaCluster.at(Path.of("target", "kafka-" + UUID.randomUUID()), FreePort::take)
                    .start();
        return cluster.bootstrapServers();
    }
}
