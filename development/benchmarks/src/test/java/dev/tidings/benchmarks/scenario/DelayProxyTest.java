package dev.tidings.benchmarks.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release-tools")
class DelayProxyTest {
    private static final Duration DELAY = Duration.ofMillis(2);

    private final AtomicInteger roundTrips = new AtomicInteger();

    @AutoClose
    private final ServerSocket listener = new ServerSocket(0, 2, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));

    DelayProxyTest() throws IOException {}

    @Test
    void a_round_trip_begins_when_the_client_speaks_after_the_server() throws IOException {
        try (var proxy = start(roundTrips::incrementAndGet);
                var client = connect(proxy);
                var server = listener.accept()) {
            pass(client, server);
            pass(client, server);
            assertThat(roundTrips).hasValue(1);

            pass(server, client);
            pass(server, client);
            pass(client, server);
            assertThat(roundTrips).hasValue(2);
            assertThat(proxy.meanHold()).isGreaterThanOrEqualTo(DELAY);
        }
    }

    @Test
    void a_held_request_delays_no_other_connection_and_leaves_with_its_pipeline() throws IOException {
        var held = new CompletableFuture<Boolean>();
        var released = new CompletableFuture<Boolean>();
        Runnable holdTheFirst = () -> {
            if (held.complete(true)) released.join();
        };
        try (var proxy = start(holdTheFirst);
                var client = connect(proxy);
                var server = listener.accept();
                var otherClient = connect(proxy);
                var otherServer = listener.accept()) {
            client.getOutputStream().write(1);
            held.join();
            client.getOutputStream().write(2);

            pass(otherClient, otherServer);
            released.complete(true);

            assertThat(server.getInputStream().read(new byte[8])).isEqualTo(2);
        }
    }

    @Test
    void a_request_larger_than_the_buffers_arrives_whole_before_the_end() throws Exception {
        var request = new byte[1_000_000];
        new Random(1).nextBytes(request);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var proxy = start(roundTrips::incrementAndGet);
                var client = connect(proxy);
                var server = listener.accept()) {
            var arrived = threads.submit(() -> server.getInputStream().readAllBytes());
            client.getOutputStream().write(request);
            client.shutdownOutput();

            assertThat(arrived.get()).isEqualTo(request);
            assertThat(roundTrips).hasValue(1);
        }
    }

    private DelayProxy start(Runnable onRoundTrip) throws IOException {
        return DelayProxy.start((InetSocketAddress) listener.getLocalSocketAddress(), DELAY, onRoundTrip);
    }

    private Socket connect(DelayProxy proxy) throws IOException {
        var client = new Socket(listener.getInetAddress(), proxy.port());
        client.setTcpNoDelay(true);
        return client;
    }

    private static void pass(Socket from, Socket to) throws IOException {
        from.getOutputStream().write(7);
        assertThat(to.getInputStream().read()).isEqualTo(7);
    }
}
