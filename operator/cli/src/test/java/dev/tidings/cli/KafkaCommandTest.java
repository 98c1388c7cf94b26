package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import dev.tidings.testkit.rabbit.FreePort;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaCommandTest {
    private static final String SERVERS = "TIDINGS_BROKER_KAFKA_SERVERS";
    private static final String CONFIG = "TIDINGS_BROKER_KAFKA_CONFIG";
    private static final String SECRET = "bell-metal";
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String LOGIN = MODULE + " username=\"ada\" password=\"" + SECRET + "\"";

    private final Operator withoutServer = Operator.withoutEnvironment().with(SERVERS, "127.0.0.1:" + FreePort.take());

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"move-queues", "doctor --management unused", "doctor --existing-queue tower"})
    void a_call_that_needs_rabbitmq_says_so(String call) {
        assertEnds(withoutServer, call, 2, "not work on Kafka");
    }

    @Test
    void exactly_one_broker_must_be_named() {
        assertEnds(Operator.withoutEnvironment(), "kafka clear-lost tower", 2, "set " + SERVERS);
        assertEnds(
                withoutServer.with("TIDINGS_BROKER_URI", "unused"),
                "doctor",
                2,
                "only one of TIDINGS_BROKER_URI and " + SERVERS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"doctor --json", "kafka clear-lost tower"})
    void a_wrong_setting_is_named_without_its_secret(String call) throws IOException {
        assertEnds(
                withoutServer.with(SERVERS, "ada:" + SECRET + "@127.0.0.1:" + FreePort.take()),
                call,
                1,
                "Write host:port");
        assertEnds(withoutServer.with(CONFIG, LOGIN), call, 1, "its file cannot be read");
        assertEnds(withoutServer.with(CONFIG, file(MODULE + " password=two " + SECRET)), call, 1, "sasl.jaas.config");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_file_whose_encoding_would_hide_the_setting_for_tls_is_refused(String encoding) throws IOException {
        var file = directory.resolve("client.properties");
        Files.writeString(file, "\uFEFFsecurity.protocol=SSL\nssl.key.password=" + SECRET, Charset.forName(encoding));

        assertEnds(withoutServer.with(CONFIG, file.toString()), "kafka clear-lost tower", 1, "byte order mark");
    }

    @Tag("release-large")
    @Test
    void an_operator_logs_in_and_follows_the_remedies_until_the_doctor_is_content() throws Exception {
        var sasl = Map.of(
                "listener.security.protocol.map",
                "CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms",
                "PLAIN",
                "sasl.mechanism.inter.broker.protocol",
                "PLAIN",
                "listener.name.client.plain.sasl.jaas.config",
                LOGIN + " user_ada=\"" + SECRET + "\";");
        try (var kafka =
                KafkaCluster.at(directory, FreePort::take).settings(id -> sasl).start()) {
            var operator = withoutServer.with(SERVERS, kafka.bootstrapServers()).with(CONFIG, file(LOGIN));
            assertEnds(operator, "doctor --json", 1, "TIDINGS_BROKER_KAFKA_PREFIX");
            assertEnds(
                    operator.with(CONFIG, file(LOGIN.replace("ada", "bob"))),
                    "doctor --json",
                    1,
                    "Authentication failed");
            causeTroubles(kafka.bootstrapServers());

            var found = operator.doctor("--queue", "absent");
            assertThat(found.findings())
                    .map(each -> each.substring(0, each.indexOf(':')))
                    .containsExactlyInAnyOrder(
                            "error records-lost queue tower",
                            "error queue-unconsumed queue tower",
                            "error queue-missing queue absent",
                            "warning partitions-changed topic bells",
                            "warning topic-compacted queue tower",
                            "warning dead-letters queue tower.dlq");
            assertThat(found.out())
                    .contains("unread records: 1, the oldest for", "bound to bells [rung]")
                    .doesNotContainIgnoringCase("rabbit");

            assertEnds(operator, "kafka clear-lost absent", 3, "does not exist");
            assertEnds(operator, "kafka clear-lost tower", 0, "1 unread record of bells");
            assertEnds(operator, "kafka accept-partitions bells", 3, "1 in tower");
            assertEnds(operator, "kafka unbind tower bells rung --abandon-unread", 0, "no longer gets rung");
            assertEnds(operator, "kafka accept-partitions bells", 0, "all 2 partitions");
            assertEnds(operator, "kafka remove-queue tower", 3, "1 in tower.dlq");
            assertEnds(operator, "kafka remove-queue tower --abandon-unread", 0, "tidings.queue.tower.dlq");
            assertEnds(operator, "doctor", 0, "Kafka " + kafka.bootstrapServers());
        }
    }

    private static void causeTroubles(String servers) throws Exception {
        var properties = new HashMap<String, Object>(properties(LOGIN));
        properties.put("bootstrap.servers", servers);
        try (var admin = Admin.create(properties);
                var broker = KafkaBroker.builder(servers, "test")
                        .properties(properties)
                        .build()) {
            var settings = Map.of("cleanup.policy", "compact,delete", "flush.messages", "1");
            admin.createTopics(List.of(new NewTopic("bells", 1, (short) 1).configs(settings)))
                    .all()
                    .get();
            broker.start();
            BrokerSteps.declared(
                    broker,
                    Topology.empty()
                            .exchange("bells")
                            .queue("tower")
                            .queue("tower.dlq")
                            .bind("bells", "rung", "tower"));
            var rung = BrokerSteps.message("bells", "rung", "a");
            for (var message : List.of(rung, rung, BrokerSteps.message("", "tower.dlq", "b")))
                broker.publish(message, "north", true).toCompletableFuture().join();
            admin.deleteRecords(Map.of(new TopicPartition("bells", 0), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
            admin.createPartitions(Map.of("bells", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            await().until(() -> broker.troubles().size() == 2);
        }
    }

    private static Map<String, String> properties(String login) {
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config", login + ";");
    }

    private String file(String login) throws IOException {
        var lines = properties(login).entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .toList();
        return Files.write(Files.createTempFile(directory, "client", ".properties"), lines)
                .toString();
    }

    private static void assertEnds(Operator operator, String call, int exitCode, String text) {
        var outcome = operator.run(call.split(" "));
        assertThat(outcome.out() + outcome.err()).contains(text).doesNotContain(SECRET);
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(exitCode);
    }
}
