package dev.tidings.rabbitmq;

import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Connection;
import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.testkit.Patience;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The supervisor of a real connection, on a clock that only its pauses and the test move. */
class ConnectionSupervisorTest {

    private static final int NOBODY_LISTENS = 1;

    private final AtomicLong now = new AtomicLong(Duration.ofDays(1).toNanos());
    private final BlockingQueue<Duration> pauses = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    private final Semaphore idle = new Semaphore(0);
    private final Conditions conditions = new Conditions();
    private volatile Runnable atLoss = () -> {};

    @AutoClose
    private final CutConnections network =
            new CutConnections(SharedBroker.started().port());

    @Test
    void pauses_double_up_to_five_seconds_while_nobody_answers() throws Exception {
        try (var supervisor = started("amqp://127.0.0.1:" + NOBODY_LISTENS)) {
            for (long longest : new long[] {100, 200, 400, 800, 1_600, 3_200, 5_000, 5_000}) assertPause(longest);

            assertThat(supervisor.status()).isEqualTo(new BrokerStatus.Disconnected("nothing answers"));
        }
    }

    @Test
    void only_short_lived_connections_cause_growing_pauses() throws Exception {
        try (var supervisor = connected()) {
            for (long longest : new long[] {100, 200, 400}) {
                loseConnection();
                assertPause(longest);
            }

            now.addAndGet(Duration.ofSeconds(6).toNanos());
            supervisor.nudge(); // a pass without a repair does not make the connection younger
            idle.acquire();
            loseConnection();
            assertThat(pauses).isEmpty();

            loseConnection();
            assertPause(100);
        }
    }

    @Test
    void each_end_of_a_connection_is_announced() throws Exception {
        try (var supervisor = connected()) {
            loseConnection();
            assertThat(supervisor.status()).asString().contains("Qpid", "127.0.0.1:" + network.port());
        }

        eventually().untilAsserted(() -> assertThat(calls).containsExactly("mend", "lost", "mend", "leave", "lost"));
    }

    @Test
    void a_refused_login_is_a_condition() {
        try (var supervisor = started("amqp://guest:wrong@127.0.0.1:" + network.port())) {
            eventually().until(() -> !conditions.lasting().isEmpty());

            assertThat(conditions.lasting().getFirst().about())
                    .isEqualTo("publishing connection to 127.0.0.1:" + network.port());
            assertThat(supervisor.connection()).isNull();
        }
    }

    @Test
    void a_successful_login_ends_the_condition() throws Exception {
        conditions.report(
                new BrokerCondition("publishing connection to 127.0.0.1:" + network.port(), "403", "Correct it"));

        connected().close();

        assertThat(conditions.lasting()).isEmpty();
    }

    @Test
    void an_interrupted_close_keeps_the_interrupt() throws Exception {
        var supervisor = connected();

        Thread.currentThread().interrupt();
        supervisor.close();

        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void a_close_cuts_a_login_that_hangs() throws Exception {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var supervisor = started("amqp://127.0.0.1:" + silent.getLocalPort() + "?connection_timeout=600000");
            try (var client = silent.accept()) {
                assertThat(supervisor.status()).asString().contains("connecting to");
                client.setSoTimeout((int) Patience.OF_CONTRACTS.toMillis());

                supervisor.close();

                assertThatThrownBy(client.getInputStream()::readAllBytes).hasMessageContaining("reset");
            }
        }
    }

    @Test
    void a_loss_shows_in_the_status_at_once() throws Exception {
        try (var supervisor = connected()) {
            var status = new CompletableFuture<BrokerStatus>();
            atLoss = () -> status.complete(supervisor.status());

            network.cut();

            assertThat(status.get()).isInstanceOf(BrokerStatus.Disconnected.class);
        }
    }

    private void assertPause(long longestMillis) throws InterruptedException {
        assertThat(pauses.take()).isBetween(Duration.ofMillis(longestMillis / 2), Duration.ofMillis(longestMillis));
    }

    private void loseConnection() throws InterruptedException {
        network.cut();
        idle.acquire();
    }

    private ConnectionSupervisor connected() throws InterruptedException {
        var supervisor = started(network.uri() + "?connection_timeout=120000");
        idle.acquire();
        return supervisor;
    }

    private ConnectionSupervisor started(String address) {
        var connector = new Connector(RabbitAddress.parse(address), "test", null);
        var supervisor = new ConnectionSupervisor(
                "publishing", connector, new NotedCalls(), conditions, new ManualTime(now, this::awaitNudge));
        supervisor.start();
        return supervisor;
    }

    /** A pause passes at once. Only a supervisor without work really waits. */
    private boolean awaitNudge(Semaphore nudges, int count, Duration atMost) throws InterruptedException {
        if (atMost.toNanos() < Long.MAX_VALUE) {
            now.addAndGet(atMost.toNanos());
            pauses.add(atMost);
            return false;
        }
        idle.release();
        nudges.acquire(count);
        return true;
    }

    private final class NotedCalls implements ConnectionSupervisor.Wanted {

        @Override
        public void mend(Connection connection) {
            calls.add("mend");
        }

        @Override
        public void lost() {
            calls.add("lost");
            atLoss.run();
        }

        @Override
        public void leave() {
            calls.add("leave");
        }

        @Override
        public long untilRetry(long at) {
            return Long.MAX_VALUE;
        }
    }
}
