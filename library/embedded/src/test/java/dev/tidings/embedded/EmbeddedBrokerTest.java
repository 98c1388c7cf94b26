package dev.tidings.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.PossibleAuthenticationFailureException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release-tools")
class EmbeddedBrokerTest {

    @TempDir
    Path directory;

    @Test
    void confirmed_messages_queues_and_bindings_survive_a_restart() throws Exception {
        try (var broker = broker();
                var client = QueueClient.connected(broker.uri())) {
            client.declare();
            client.publish("before".getBytes(UTF_8));
        }
        try (var broker = broker();
                var client = QueueClient.connected(broker.uri())) {
            client.publish("after".getBytes(UTF_8));
            assertThat(client.waiting())
                    .extracting(body -> new String(body, UTF_8))
                    .containsExactly("before", "after");
        }
    }

    /** HikariCP sets this timeout for the whole JVM. Derby's own driver would apply it to each login of the broker. */
    @Test
    void the_login_timeout_of_the_application_does_not_reach_the_store() throws Exception {
        int before = DriverManager.getLoginTimeout();
        var logins = new StringWriter();
        DriverManager.setLoginTimeout(1);
        DriverManager.setLogWriter(new PrintWriter(logins));
        try (var broker = broker();
                var client = QueueClient.connected(broker.uri())) {
            client.declare();
            client.publish("stored".getBytes(UTF_8));

            assertThat(logins.toString().lines().filter(line -> line.startsWith("getConnection returning")))
                    .isNotEmpty()
                    .allMatch(line -> line.contains(DerbyLogins.class.getName()));
        } finally {
            DriverManager.setLogWriter(null);
            DriverManager.setLoginTimeout(before);
        }
        assertThat(DriverManager.drivers()).noneMatch(DerbyLogins.class::isInstance);
    }

    /** Services may publish until they stop. Qpid's own shutdown hook would close the broker before. */
    @Test
    void the_broker_still_runs_in_a_shutdown_hook() throws Exception {
        try (var child = ChildJvm.running(BrokerProcess.class, directory);
                var client = QueueClient.connected(URI.create(child.announcement()))) {
            client.declare();

            child.askToEnd();

            assertThat(child.announcement()).isEqualTo("ending");
            for (int i = 0; i < 1_000; i++) client.publish("still here".getBytes(UTF_8));
        }
    }

    @Test
    void confirmed_messages_survive_a_killed_process() throws Exception {
        QueueClient publisher;
        try (var child = ChildJvm.running(BrokerProcess.class, directory)) {
            publisher = QueueClient.connected(URI.create(child.announcement()));
            publisher.declare();
            var cut = CompletableFuture.supplyAsync(
                    () -> catchThrowable(publisher::publishUntilCut), Thread::startVirtualThread);
            await().until(() -> publisher.confirmed().size() > 2_000);
            child.kill();
            await().until(cut::isDone);
        }
        try (var broker = broker();
                var client = QueueClient.connected(broker.uri())) {
            var kept = client.waiting().stream()
                    .map(body -> Long.valueOf(new String(body, UTF_8)))
                    .collect(Collectors.toSet());
            assertThat(kept).containsAll(publisher.confirmed());
        }
    }

    @Test
    void a_message_of_three_mebibytes_passes() throws Exception {
        var body = new byte[3 << 20];
        try (var broker = broker();
                var client = QueueClient.connected(broker.uri())) {
            client.declare();
            client.publish(body);
            assertThat(client.waiting()).containsExactly(body);
        }
    }

    @Test
    void a_taken_port_fails_and_releases_the_directory() throws Exception {
        try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = other.getLocalPort();
            assertThatThrownBy(() -> EmbeddedBroker.at(directory).port(port).start())
                    .isInstanceOf(EmbeddedStartException.class)
                    .hasMessageContaining("Port " + port + " on 127.0.0.1 is taken")
                    .hasMessageContaining("choose another port");
        }
        assertThatCode(() -> broker().close()).doesNotThrowAnyException();
    }

    @Test
    void a_port_taken_after_the_check_is_an_error() throws Exception {
        try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> Qpid.start(directory, other.getLocalPort(), "guest", "guest"))
                    .isInstanceOf(EmbeddedStartException.class)
                    .hasMessageContaining("is taken");
        }
        assertThatCode(() -> broker().close()).doesNotThrowAnyException();
    }

    @Test
    void a_damaged_store_is_an_error_with_its_directory() throws Exception {
        broker().close();
        Files.delete(directory.resolve("store/default/service.properties"));
        assertThatThrownBy(this::broker)
                .isInstanceOf(EmbeddedStartException.class)
                .hasMessageContaining("cannot start in " + directory.toRealPath());
    }

    @Test
    void closing_twice_is_harmless_and_frees_port_and_directory() {
        var broker = broker();
        int port = broker.port();
        broker.close();
        broker.close();
        assertThatCode(() -> EmbeddedBroker.at(directory).port(port).start().close())
                .doesNotThrowAnyException();
        assertThat(Path.of("derby.log")).as("a log in the working directory").doesNotExist();
    }

    @Test
    void a_second_broker_on_the_same_directory_is_refused() {
        try (var first = broker()) {
            assertThatThrownBy(this::broker)
                    .isInstanceOf(EmbeddedStartException.class)
                    .hasMessageContaining("is in use");
            assertThat(first.port()).isPositive();
        }
    }

    @Test
    void only_the_given_user_can_connect() throws Exception {
        try (var broker = EmbeddedBroker.at(directory)
                .port(0)
                .credentials("shop", "s3cret @/:%")
                .start()) {
            QueueClient.connected(broker.uri()).close();
            assertThatThrownBy(() -> QueueClient.connected(URI.create("amqp://guest:guest@127.0.0.1:" + broker.port())))
                    .isInstanceOf(PossibleAuthenticationFailureException.class);
            assertThat(broker.toString()).contains("127.0.0.1:" + broker.port()).doesNotContain("s3cret");
        }
    }

    private EmbeddedBroker broker() {
        return EmbeddedBroker.at(directory).port(0).start();
    }
}
