package dev.tidings.simulation.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.RelaySettings;
import dev.tidings.internal.outbox.Relay;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.OutboxSignal;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A relay can be started and closed repeatedly, in any order. */
class RelayLifecycleTest {

    private static final Duration SOON = Duration.ofSeconds(5);
    private static final Duration LONG = Duration.ofMinutes(2);

    private final InMemoryBroker brokers = InMemoryBroker.create();
    private final Broker broker = brokers.connect();
    private final InMemoryStore store = InMemoryStore.create();
    private final AtomicBoolean listening = new AtomicBoolean();
    private final AtomicInteger everListened = new AtomicInteger();
    private final AtomicInteger signalsWhileListening = new AtomicInteger();
    private final Relay relay = relay(broker, RelaySettings.DEFAULT);

    @BeforeEach
    void connect() {
        broker.start();
        broker.declare(Topology.empty().queue(Stage.QUEUE));
    }

    @AfterEach
    void close() {
        relay.close(SOON);
        broker.close();
    }

    @Test
    void start_and_close_may_be_called_twice() throws Exception {
        relay.start();
        relay.start();
        add();
        await().until(() -> brokers.waiting(Stage.QUEUE) == 1);
        assertThat(everListened).hasValue(1);

        relay.close(SOON);
        relay.close(SOON);

        assertThat(listening).isFalse();
        assertThat(store.parts().outbox().lanes().take("two", 64, SOON))
                .as("it has left")
                .hasSize(64);
    }

    @Test
    @Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // no interrupt ends a wait for a lock
    void a_closed_relay_does_not_start() throws Exception {
        Thread.startVirtualThread(() -> relay.close(SOON)).join();

        relay.start();
        add();

        assertThat(everListened).hasValue(0);
        assertThat(store.parts().outbox().lanes().take("two", 64, SOON)).hasSize(64);
    }

    @Test
    void h34_an_error_during_the_close_frees_the_lanes() throws Exception {
        var faulty = new ForwardingBroker(broker) {
            private volatile boolean broken;

            @Override
            public boolean takesMessages() {
                if (broken) throw new LinkageError("as this test wants it");
                return super.takesMessages();
            }
        };
        var leaving = relay(faulty, RelaySettings.DEFAULT);
        add();
        leaving.start();
        await().until(() -> brokers.waiting(Stage.QUEUE) == 1);
        faulty.broken = true;

        leaving.close(SOON);

        assertThat(store.parts().outbox().lanes().take("two", Lane.COUNT, SOON)).hasSize(Lane.COUNT);
    }

    /** A store sends signals only until its listening is closed. */
    @Test
    void a_relay_signals_that_it_leaves_before_it_stops_listening() {
        relay.start();
        await().until(() -> relay.lanes() == Lane.COUNT);

        relay.close(LONG);

        assertThat(signalsWhileListening).hasValue(1);
    }

    @Test
    void closing_does_not_use_up_its_timeout() {
        relay.start();

        relay.close(Duration.ofHours(1));

        assertThat(listening).isFalse();
    }

    /** Without an answer from the broker, the relay would renew its leases forever. */
    @Test
    void a_relay_that_hangs_is_interrupted_and_leaves() throws Exception {
        var silent = new Silent(broker);
        var waiting = relay(
                silent,
                RelaySettings.DEFAULT.lease(LONG).batch(10).batchBytes(1 << 20).poll(SOON, SOON));
        add();
        waiting.start();
        await().until(() -> silent.asked);
        assertThat(store.parts().outbox().lanes().take("two", Lane.COUNT, SOON)).isEmpty();

        waiting.close(Duration.ofMillis(1));

        await().until(() ->
                store.parts().outbox().lanes().take("two", Lane.COUNT, SOON).size() == Lane.COUNT);
    }

    @Test
    void a_late_lower_id_leaves_before_the_idle_poll() throws Exception {
        var seldom = relay(
                broker,
                RelaySettings.DEFAULT.lease(LONG).batch(10).batchBytes(1 << 20).poll(LONG, LONG));
        try (var first = begin();
                var second = begin()) {
            add(first, "m1");
            add(second, "m1");
            second.commit();
            seldom.start();
            await().until(() -> brokers.waiting(Stage.QUEUE) == 1);

            first.commit();

            await().until(() -> brokers.waiting(Stage.QUEUE) == 2);
        } finally {
            seldom.close(SOON);
        }
    }

    private Relay relay(Broker by, RelaySettings settings) {
        return Relay.of(
                ForwardingStore.withOutbox(
                        store,
                        new OutboxParts(
                                store.parts().outbox().outbox(),
                                store.parts().outbox().schedule(),
                                store.parts().outbox().lanes(),
                                store.parts().outbox().records(),
                                new Counting())),
                by,
                "one",
                settings,
                Environment.system());
    }

    private void add() throws SQLException {
        try (var connection = begin()) {
            add(connection, "m1");
            connection.commit();
        }
    }

    private Connection begin() throws SQLException {
        var connection = store.dataSource().getConnection();
        connection.setAutoCommit(false);
        return connection;
    }

    /** Messages with the same id have the same lane. */
    private void add(Connection connection, String id) throws SQLException {
        var message =
                new OutgoingMessage("", Stage.QUEUE, MessageProperties.none().messageId(id), new byte[0]);
        store.parts().outbox().outbox().add(connection, List.of(new PendingMessage(message, null, true)));
    }

    /** A broker that never answers. */
    private static final class Silent extends ForwardingBroker {

        private volatile boolean asked;

        Silent(Broker broker) {
            super(broker);
        }

        @Override
        public CompletionStage<PublishOutcome> publish(
                OutgoingMessage message, @Nullable String key, boolean mustRoute) {
            asked = true;
            return new CompletableFuture<>();
        }
    }

    private final class Counting implements OutboxSignal {

        @Override
        public void send(long lanes) {
            if (listening.get()) signalsWhileListening.incrementAndGet();
        }

        @Override
        public Listening listen(LongConsumer heard) {
            everListened.incrementAndGet();
            listening.set(true);
            return () -> listening.set(false);
        }
    }
}
