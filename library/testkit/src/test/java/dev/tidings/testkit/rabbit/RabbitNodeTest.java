package dev.tidings.testkit.rabbit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("rabbitmq")
@Tag("release-tools")
class RabbitNodeTest {

    private static final String NODES = "glob:**/tidings-rabbit-*";

    @Test
    void a_confirmed_message_survives_kill_and_stop() throws Exception {
        try (var node = RabbitNode.start()) {
            publishConfirmed(node, "kept");
            syncDeclarations(node);
            assertThat(node.ctl("list_queues", "name", "messages").strip()).isEqualTo("kept\t1");

            node.kill();
            assertNothingListens(node.port());
            node.restart();
            assertThat(node.ctl("list_queues", "name", "messages").strip()).isEqualTo("kept\t1");

            node.stop();
            assertNothingListens(node.port());
            node.restart();
            assertThat(node.ctl("list_queues", "name", "messages").strip()).isEqualTo("kept\t1");
        }
    }

    @Test
    void a_closed_node_leaves_nothing_behind() throws Exception {
        List<ProcessHandle> before = ProcessHandle.current().descendants().toList();
        var node = RabbitNode.start();
        Path data = Path.of(node.ctl("eval", "rabbit_mnesia:dir().").strip().replace("\"", ""));
        assertThat(data).isDirectory();

        node.close();
        node.close();

        assertNothingListens(node.port());
        assertThat(data.resolve("../..").normalize()).doesNotExist();
        await().until(() ->
                before.containsAll(ProcessHandle.current().descendants().toList()));
        assertThatThrownBy(node::restart).hasMessageContaining("closed");
    }

    @Test
    void an_ending_jvm_leaves_nothing_behind(@TempDir Path directory) throws Exception {
        Process run = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Djava.io.tmpdir=" + directory,
                        "-cp",
                        System.getProperty("java.class.path"),
                        AbortedRun.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(run.inputReader().readLine()).isEqualTo("up");
        List<ProcessHandle> children = run.descendants().toList();
        assertThat(children).isNotEmpty();
        assertThat(directory).isDirectoryContaining(NODES);

        run.destroy();

        assertThat(run.waitFor(2, TimeUnit.MINUTES)).isTrue();
        await().until(() -> children.stream().noneMatch(ProcessHandle::isAlive));
        assertThat(directory).isDirectoryNotContaining(NODES);
    }

    /** Starts nodes forever, also for a while after its JVM begins to end. A test run does the same. */
    static final class AbortedRun {

        private static final AtomicInteger ATTEMPTS = new AtomicInteger();

        private AbortedRun() {}

        public static void main(String[] arguments) {
            RabbitNode.start();
            Runtime.getRuntime().addShutdownHook(new Thread(AbortedRun::linger));
            System.out.println("up");
            while (true) attempt();
        }

        private static void attempt() {
            try {
                RabbitNode.start();
            } catch (RuntimeException asIfATestFailed) {
                System.err.println(asIfATestFailed.getMessage());
            } finally {
                ATTEMPTS.incrementAndGet();
            }
        }

        private static void linger() {
            int before = ATTEMPTS.get();
            await().until(() -> ATTEMPTS.get() >= before + 3);
        }
    }

    @Test
    void there_is_only_one_shared_node() {
        assertThat(RabbitNode.shared()).isSameAs(RabbitNode.shared());
        assertThat(RabbitNode.shared().ctl("list_vhosts").strip()).isEqualTo("/");
    }

    @Test
    void the_configuration_survives_a_restart() {
        try (var node = RabbitNode.builder()
                .config("heartbeat = 17", "channel_max = 33")
                .start()) {
            String before = node.ctl("eval", "os:getpid().");
            assertThat(node.ctl("environment")).contains("{heartbeat,17}", "{channel_max,33}");

            node.restart();
            assertThat(node.ctl("eval", "os:getpid().")).isNotEqualTo(before);
            assertThat(node.ctl("environment")).contains("{heartbeat,17}", "{channel_max,33}");
        }
    }

    @Test
    void a_refused_setting_fails_the_start() {
        assertThatThrownBy(
                        () -> RabbitNode.builder().config("no_such_setting = 1").start())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no_such_setting");
    }

    @Test
    void a_failed_command_reports_its_error_output() {
        assertThatThrownBy(() -> RabbitNode.shared().ctl("delete_queue", "absent"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("absent");
    }

    private static void publishConfirmed(RabbitNode node, String queue) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(node.uri());
        try (var connection = factory.newConnection();
                var channel = connection.createChannel()) {
            AMQP.Queue.DeclareOk declared = channel.queueDeclare(queue, true, false, false, Map.of());
            channel.confirmSelect();
            channel.basicPublish("", declared.getQueue(), MessageProperties.MINIMAL_PERSISTENT_BASIC, new byte[] {1});
            channel.waitForConfirmsOrDie();
        }
    }

    /**
     * Waits for Mnesia's log. RabbitMQ 3 may write declarations up to two seconds late, and an earlier kill would lose
     * them.
     */
    private static void syncDeclarations(RabbitNode node) {
        assertThat(node.ctl("eval", "mnesia:sync_log().").strip()).isEqualTo("ok");
    }

    private static void assertNothingListens(int port) {
        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                .isInstanceOf(ConnectException.class);
    }
}
