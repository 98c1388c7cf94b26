package dev.tidings.console.standalone;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class RequestThreadsTest {

    @Test
    void a_request_beyond_the_limit_is_refused_until_another_ends() {
        var end = new CompletableFuture<Boolean>();
        try (var threads = new RequestThreads(1, Duration.ofDays(1))) {
            threads.execute(end::join);

            assertThatThrownBy(() -> threads.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);

            end.complete(true);
            await().ignoreExceptions().untilAsserted(() -> threads.execute(() -> {}));
        }
    }

    @Test
    void slow_clients_hold_up_no_other_virtual_thread() throws Exception {
        int clients = 2 * Runtime.getRuntime().availableProcessors();
        var reading = new CountDownLatch(clients);
        var loopback = InetAddress.getLoopbackAddress();
        var server = HttpServer.create(new InetSocketAddress(loopback, 0), clients);
        server.createContext("/", exchange -> {
            reading.countDown();
            exchange.getRequestBody().readAllBytes();
        });
        var sockets = new ArrayList<Socket>();
        try (var threads = new RequestThreads(clients, Duration.ofDays(1))) {
            server.setExecutor(threads);
            server.start();
            for (int i = 0; i < clients; i++) {
                sockets.add(new Socket(loopback, server.getAddress().getPort()));
                sockets.getLast()
                        .getOutputStream()
                        .write("POST / HTTP/1.1\r\nContent-Length: 9\r\n\r\nslow".getBytes(US_ASCII));
            }

            await().until(() -> reading.getCount() == 0);

            var other = Thread.startVirtualThread(() -> {});
            await().until(() -> !other.isAlive());
        } finally {
            for (var socket : sockets) socket.close();
            server.stop(0);
        }
    }

    @Test
    void a_client_that_stalls_loses_its_connection() throws IOException {
        var loopback = InetAddress.getLoopbackAddress();
        var server = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
        try (var threads = new RequestThreads(1, Duration.ofMillis(50));
                var client = new Socket(loopback, server.getAddress().getPort())) {
            server.setExecutor(threads);
            server.start();

            client.getOutputStream().write("GET / HTTP/1.1\r\nHo".getBytes(US_ASCII));

            assertThat(isEnded(client)).isTrue();
        } finally {
            server.stop(0);
        }
    }

    private static boolean isEnded(Socket client) throws IOException {
        try {
            return client.getInputStream().read() == -1;
        } catch (SocketException reset) {
            return true;
        }
    }
}
