package dev.tidings.torture.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release-tools")
class FaultProxyTest {

    private static final byte[] COMMITTED = {'C', 0, 0, 0, 11, 'C', 'O', 'M', 'M', 'I', 'T', 0};
    private static final byte[] READY = {'Z', 0, 0, 0, 5, 'I'};

    @Test
    @Tag("rabbitmq")
    void a_swallowed_confirm_does_not_arrive() throws Exception {
        try (var proxy = new FaultProxy("test", RabbitNode.shared().port(), Protocol.AMQP)) {
            var factory = new ConnectionFactory();
            factory.setHost("127.0.0.1");
            factory.setPort(proxy.port());
            try (var connection = factory.newConnection();
                    var channel = connection.createChannel()) {
                channel.confirmSelect();
                var caught = proxy.swallow(DroppableAnswer.CONFIRM);
                channel.basicPublish("", "nobody", null, new byte[10]);
                caught.await();
                assertThatThrownBy(() -> channel.waitForConfirms(300)).isInstanceOf(TimeoutException.class);
            }
        }
    }

    @Test
    void of_kafkas_responses_only_that_to_a_produce_is_a_confirm() {
        byte[] produce = {0, 0, 0, 8, 0, 0, 0, 13, 0, 0, 0, 7};
        byte[] fetch = {0, 0, 0, 8, 0, 1, 0, 13, 0, 0, 0, 7};
        byte[] response = {0, 0, 0, 4, 0, 0, 0, 7};
        byte[] earlierResponse = {0, 0, 0, 4, 0, 0, 0, 6};
        var confirm = DroppableAnswer.CONFIRM.in(Protocol.KAFKA);

        assertThat(confirm.is(response, produce)).isTrue();
        assertThat(confirm.is(response, fetch)).isFalse();
        assertThat(confirm.is(earlierResponse, produce)).isFalse();
    }

    @Test
    void swallowing_the_answer_to_a_commit_ends_the_connection() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var proxy = new FaultProxy("test", server.getLocalPort(), Protocol.POSTGRES);
                var client = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
                var accepted = server.accept()) {
            accepted.getOutputStream().write(READY);
            assertThat(client.getInputStream().readNBytes(READY.length)).isEqualTo(READY);
            var caught = proxy.swallow(DroppableAnswer.COMMIT_ANSWER);
            accepted.getOutputStream().write(COMMITTED);
            assertThat(client.getInputStream().read()).isEqualTo(-1);
            assertThat(caught.getCount()).isZero();
        }
    }

    @Test
    void a_statement_without_acks_passes_and_one_with_acks_ends_the_connection() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var proxy = new FaultProxy("test", server.getLocalPort(), Protocol.POSTGRES);
                var client = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
                var accepted = server.accept()) {
            var caught = proxy.swallow(DroppableAnswer.ACK_OF_CONSUMER.in(Protocol.POSTGRES));
            client.getOutputStream().write(new byte[] {'{', '}'});
            assertThat(accepted.getInputStream().readNBytes(2)).hasSize(2);
            client.getOutputStream().write(new byte[] {'{', '7', ',', '8', '}'});
            assertThat(accepted.getInputStream().read()).isEqualTo(-1);
            assertThat(caught.getCount()).isZero();
        }
    }

    @Test
    void a_frozen_line_loses_nothing() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var proxy = new FaultProxy("test", server.getLocalPort(), Protocol.POSTGRES);
                var client = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
                var accepted = server.accept()) {
            proxy.freeze(Direction.TO_CLIENT);
            accepted.getOutputStream().write(READY);
            client.getOutputStream().write(42);
            assertThat(accepted.getInputStream().read()).isEqualTo(42);
            var answer = CompletableFuture.supplyAsync(() -> read(client));
            await().during(200, TimeUnit.MILLISECONDS).until(() -> !answer.isDone());
            proxy.thaw();
            assertThat(answer.get()).isEqualTo('Z');
        }
    }

    @Test
    void a_reset_breaks_the_connection() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var proxy = new FaultProxy("test", server.getLocalPort(), Protocol.POSTGRES);
                var client = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
                var accepted = server.accept()) {
            accepted.getOutputStream().write(READY);
            assertThat(client.getInputStream().readNBytes(READY.length)).isEqualTo(READY);
            proxy.reset();
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void a_silent_connection_drops_its_data_while_a_new_one_works() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var proxy = new FaultProxy("test", server.getLocalPort(), Protocol.POSTGRES);
                var client = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
                var accepted = server.accept()) {
            accepted.getOutputStream().write(READY);
            assertThat(client.getInputStream().readNBytes(READY.length)).isEqualTo(READY);

            proxy.silence();
            client.getOutputStream().write(41);

            try (var next = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
                    var acceptedNext = server.accept()) {
                next.getOutputStream().write(42);
                assertThat(acceptedNext.getInputStream().read()).isEqualTo(42);
            }
            proxy.silence(); // ends the server's side of the first connection
            assertThat(accepted.getInputStream().readAllBytes()).isEmpty();
        }
    }

    private static int read(Socket socket) {
        try {
            return socket.getInputStream().read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
