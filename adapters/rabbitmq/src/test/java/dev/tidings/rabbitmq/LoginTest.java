package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.BrokerRefusalException;
import dev.tidings.BrokerStatus;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.spi.Topology;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Failed logins. Only an answer of the broker is a refusal. */
class LoginTest {

    private static final int PROTOCOL_HEADER = 8;
    private static final int FRAME_HEADER = 7;
    private static final int SIZE_AT = 3;

    private final EmbeddedBroker embedded = SharedBroker.started();

    private final AtomicInteger logins = new AtomicInteger();

    @Test
    void a_lost_connection_is_not_a_refused_login() throws Exception {
        try (var proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var broker = RabbitBroker.builder(URI.create("amqp://guest:guest@127.0.0.1:" + proxy.getLocalPort()))
                        .build()) {
            Thread.startVirtualThread(() -> dropLogins(proxy));
            var declared = broker.declare(Topology.empty().queue("a.queue")).toCompletableFuture();
            broker.start();

            await().until(() -> logins.get() >= 3);

            assertThat(broker.conditions()).isEmpty();
            assertThat(declared).isNotDone();
            await().until(() -> broker.status() instanceof BrokerStatus.Disconnected(var reason)
                    && reason.contains("lost during the login"));
        }
    }

    @Test
    void a_wrong_password_is_a_refusal() {
        try (var broker = RabbitBroker.builder(URI.create("amqp://guest:wrong@127.0.0.1:" + embedded.port()))
                .build()) {
            var declared = broker.declare(Topology.empty().queue("a.queue")).toCompletableFuture();
            broker.start();

            assertThatThrownBy(declared::join).hasCauseInstanceOf(BrokerRefusalException.class);
        }
    }

    /** Passes on the broker's greeting, but no answer to the login. */
    private void dropLogins(ServerSocket proxy) {
        while (!proxy.isClosed()) {
            try (var client = proxy.accept();
                    var broker = new Socket(InetAddress.getLoopbackAddress(), embedded.port())) {
                broker.getOutputStream().write(client.getInputStream().readNBytes(PROTOCOL_HEADER));
                var greeting = new DataInputStream(broker.getInputStream());
                var header = greeting.readNBytes(FRAME_HEADER);
                client.getOutputStream().write(header);
                client.getOutputStream()
                        .write(greeting.readNBytes(ByteBuffer.wrap(header).getInt(SIZE_AT) + 1));
                if (client.getInputStream().read() >= 0) logins.incrementAndGet();
            } catch (IOException e) {
                // The client has gone, or the test has ended.
            }
        }
    }
}
