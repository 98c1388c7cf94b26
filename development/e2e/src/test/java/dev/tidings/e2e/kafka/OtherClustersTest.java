package dev.tidings.e2e.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.NotPublishedException;
import dev.tidings.Tidings;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters as developers and providers run them. */
@Tag("release-large")
class OtherClustersTest {

    private final Path directory = Path.of("target", "kafka-" + UUID.randomUUID());

    /** Allows the settings that the documentation of MSK Serverless calls editable. It names only the first other one. */
    public static final class Serverless implements CreateTopicPolicy {

        private static final Set<String> EDITABLE =
                Set.of("cleanup.policy", "compression.type", "max.message.bytes", "retention.bytes", "retention.ms");

        @Override
        public void validate(RequestMetadata topic) {
            if (topic.topic().startsWith("__")) return;
            for (var name : topic.configs().keySet())
                if (!EDITABLE.contains(name)) throw new PolicyViolationException("cannot set " + name);
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    @Test
    void a_service_starts_on_a_provider_that_refuses_most_settings_of_topics() throws Exception {
        var file = Serverless.class.getName().replace('.', '/') + ".class";
        var plugin = directory.resolve("plugins").resolve(file);
        Files.createDirectories(plugin.getParent());
        Files.copy(Path.of("target", "test-classes", file), plugin);
        try (var cluster = KafkaCluster.at(directory, FreePort::take)
                        .nodes(3)
                        .settings(id -> Map.of("create.topic.policy.class.name", Serverless.class.getName()))
                        .start();
                var ledger = new Ledger(Ledger.BY_NUMBER)) {
            var service = ledger.start(cluster.bootstrapServers());

            service.publisher().publish(new Ledger.Entry(0));

            ledger.awaitEffects(1);
            await().untilAsserted(() -> assertThat(service.troubles())
                    .asString()
                    .contains(ledger.name + ".bindings", "min.insync.replicas is 1"));
            try (var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                await().until(() -> admin.listTopics().names().get().contains(ledger.name + ".again"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_running_service_goes_on_in_a_new_container(boolean keepsClusterId) throws Exception {
        var ports = List.of(FreePort.take(), FreePort.take());
        try (var ledger = new Ledger(Ledger.BY_POSITION)) {
            Tidings service;
            try (var first = KafkaCluster.at(directory.resolve("first"), ports.iterator()::next)
                    .start()) {
                service = ledger.start(first.bootstrapServers());
                service.publisher().publish(new Ledger.Entry(0));
                ledger.awaitEffects(1);
            }
            var settings = keepsClusterId
                    ? Map.<String, String>of()
                    : Map.of("cluster.id", Uuid.randomUuid().toString());

            try (var second = KafkaCluster.at(directory.resolve("second"), ports.iterator()::next)
                    .settings(id -> settings)
                    .start()) {
                ledger.write(second.bootstrapServers(), 1, 5);

                ledger.awaitEffects(5);
                await().ignoreExceptionsInstanceOf(NotPublishedException.class)
                        .untilAsserted(() -> service.publisher().publish(new Ledger.Entry(5)));
                ledger.awaitEffects(6);
                service.close();
            }
        }
    }
}
