package dev.tidings.e2e.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.e2e.upgrade.Tools;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * An old service without Tidings and a new one with Tidings share a jar with a Lombok class and a Kotlin data class.
 * Each service publishes both, with "old" or "new" as the id. The sources are in {@code src/test/resources/event-jar}.
 */
@Tag("rabbitmq")
@Tag("release-large")
class EventJarTest {

    private static final Path WORK = Path.of("target", "event-jar").toAbsolutePath();
    private static final Path PROJECT = WORK.resolve("project");

    private static RabbitNode node;

    private EmbeddedDatabase database;

    @BeforeAll
    static void buildAndStartTheBroker() throws Exception {
        FileSystemUtils.copyRecursively(Path.of("src/test/resources/event-jar"), Tools.emptied(PROJECT));
        Tools.maven(
                PROJECT,
                BuiltArtifacts.installIn(WORK.resolve("repository")),
                WORK.resolve("maven.log"),
                "-Dtidings.version=" + BuiltArtifacts.version(),
                "-DincludeScope=runtime",
                "-Dmdep.outputFile=class-path.txt",
                "package",
                "dependency:build-classpath");
        node = RabbitNode.shared();
        node.ctl("eval", """
                [{rabbit_vhost:add(V, <<"test">>),
                  rabbit_auth_backend_internal:set_permissions(<<"guest">>, V, <<".*">>, <<".*">>, <<".*">>, <<"test">>)}
                 || V <- [<<"event-jar-amqp">>, <<"event-jar-stream">>]].""");
    }

    @BeforeEach
    void startTheDatabase(@TempDir Path directory) {
        database = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
    }

    @AfterEach
    void endTheDatabase() {
        if (database != null) database.close();
    }

    @Test
    void values_arrive_equal_beside_spring_amqp_with_jackson_2() throws Exception {
        try (var old = start("old", "OnSpringAmqp", "amqp");
                var moved = start("new", "OnTidings", "amqp")) {
            old.awaitStart();
            moved.awaitStart();

            old.publish();
            moved.publish();

            for (var service : List.of(old, moved))
                service.awaitReceived("equal order old", "equal invoice old", "equal order new", "equal invoice new");
        }
    }

    @Test
    void values_arrive_equal_beside_spring_cloud_stream_and_the_answer_of_a_function_keeps_its_type() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(node.uri() + "/event-jar-stream");
        try (var old = start("old", "OnCloudStream", "stream");
                var moved = start("new", "OnTidings", "stream");
                var connection = factory.newConnection()) {
            old.awaitStart();
            moved.awaitStart();
            var invoices = invoicesById(connection.createChannel());

            old.publish();
            moved.publish();

            for (var service : List.of(old, moved))
                service.awaitReceived(
                        "equal order old",
                        "equal invoice old",
                        "equal invoice answer-to-old",
                        "equal order new",
                        "equal invoice new",
                        "equal invoice answer-to-new");
            await().untilAsserted(() -> assertThat(invoices).containsKeys("old", "answer-to-new"));
            assertThat(invoices.get("old")).doesNotContainKey("__TypeId__");
            assertThat(invoices.get("answer-to-new"))
                    .as("the binder copies the order's headers, so the subscription needs always-bare")
                    .hasEntrySatisfying(
                            "cloudEvents_type", type -> assertThat(type).hasToString("order.placed"))
                    .hasEntrySatisfying("__TypeId__", type -> assertThat(type).hasToString("com.acme.Order"));
        }
    }

    /** Collects the headers of the invoices on the broker. */
    private static Map<String, Map<String, Object>> invoicesById(Channel channel) throws IOException {
        var headers = new ConcurrentHashMap<String, Map<String, Object>>();
        var queue = channel.queueDeclare().getQueue();
        channel.queueBind(queue, "invoices", "invoices");
        channel.basicConsume(
                queue,
                true,
                (tag, message) -> {
                    var id = JsonMapper.shared()
                            .readTree(message.getBody())
                            .path("id")
                            .asString();
                    headers.put(id, message.getProperties().getHeaders());
                },
                tag -> {});
        return headers;
    }

    private AcmeService start(String module, String mainClass, String profile) throws IOException {
        return new AcmeService(
                PROJECT.resolve(module),
                mainClass,
                List.of(
                        "--spring.application.name=" + module,
                        "--spring.profiles.active=" + profile,
                        "--spring.rabbitmq.host=127.0.0.1",
                        "--spring.rabbitmq.port=" + node.port(),
                        "--spring.rabbitmq.virtual-host=event-jar-" + profile,
                        "--spring.datasource.url=" + database.jdbcUrl(),
                        "--spring.datasource.username=" + database.user(),
                        "--spring.datasource.password=" + database.password()));
    }
}
