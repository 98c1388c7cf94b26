package dev.tidings.simulation.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.CircuitBreaker;
import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.simulation.SimulatedBreaker;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.IsOpen;
import dev.tidings.simulation.engines.Stage.Open;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.internal.simulation.ForwardingFormat;
import dev.tidings.testkit.internal.simulation.ReferenceFormat;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Requirements of subscriptions, and the queues that they declare. */
class ConsumersTest {

    private static final Subscription PLAIN = Subscription.of("plain.queue").on(BellPressed.class, (message, tx) -> {});
    private static final Subscription ORDERED =
            Subscription.of("ordered.queue").ordered().on(BellPressed.class, (message, tx) -> {});
    private static final Subscription ANSWERING = Subscription.of("door.queue")
            .answer(Open.class, (message, tx) -> new IsOpen(message.data().door()));

    private final List<Topology> declared = new ArrayList<>();

    @Test
    void subscriptions_declare_a_queue_and_a_dead_letter_queue() {
        var tidings = builder()
                .store(InMemoryStore.create())
                .subscribe(PLAIN)
                .subscribe(ORDERED)
                .build();
        tidings.start();
        tidings.close();

        var topology = declared.getLast();
        assertThat(topology.orderedQueues()).containsExactly("ordered.queue");
        assertThat(topology.queues()).contains("plain.queue", "plain.queue.dlq", "ordered.queue", "ordered.queue.dlq");
        assertThat(topology.bindings()).hasSize(2);
    }

    @Test
    void order_and_answers_need_a_store() {
        var ordered = builder().subscribe(ORDERED);
        var answering = builder().subscribe(ANSWERING);

        assertThatThrownBy(ordered::build)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("ordered");
        assertThatThrownBy(answering::build)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("answers");
        ordered.subscribe(ANSWERING).store(InMemoryStore.create()).build().close();
    }

    @Test
    void an_ordered_message_is_decoded_once_for_each_attempt() {
        var decoded = new AtomicInteger();
        var handled = new AtomicInteger();
        var tidings = builder()
                .format(new ForwardingFormat(new ReferenceFormat()) {
                    @Override
                    public Message<?> decode(IncomingMessage incoming, MessageTypes types) {
                        decoded.incrementAndGet();
                        return super.decode(incoming, types);
                    }
                })
                .types(BellPressed.class)
                .store(InMemoryStore.create())
                .subscribe(Subscription.of("ordered.queue")
                        .ordered()
                        .retry(Backoff.fixed(Duration.ofHours(1)).attempts(2).immediately(1))
                        .on(BellPressed.class, (message, tx) -> {
                            if (handled.incrementAndGet() == 1) throw new IllegalStateException("the bell is broken");
                        }))
                .build();
        try (tidings) {
            tidings.start();
            tidings.inTransaction(tx -> tx.publish(new BellPressed("north", 1)));

            await().until(() -> handled.get() == 2);
        }
        assertThat(decoded).hasValue(2);
    }

    @Test
    void an_unreadable_type_fails_the_build() {
        var reading = builder().format(new Choosy()).subscribe(PLAIN);

        assertThatThrownBy(reading::build)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("BellPressed");
    }

    @Test
    void circuit_breakers_are_listed_by_queue() {
        var breaker = new SimulatedBreaker(new Simulation(1), "bells");
        var tidings = builder()
                .subscribe(PLAIN.circuitBreaker(breaker))
                .subscribe(Subscription.of("other.queue").on(BellPressed.class, (message, tx) -> {}))
                .build();

        assertThat(tidings.circuitBreakers()).isEqualTo(Map.of("plain.queue", CircuitBreaker.State.CLOSED));
        tidings.close();
    }

    private Tidings.Builder builder() {
        return Tidings.builder()
                .source("urn:simulation:one")
                .broker(new Noting())
                .format(new ReferenceFormat());
    }

    private final class Noting extends ForwardingBroker {

        Noting() {
            super(InMemoryBroker.create().connect());
        }

        @Override
        public CompletionStage<Void> declare(Topology topology) {
            declared.add(topology);
            return super.declare(topology);
        }
    }

    /** A format that cannot read {@link BellPressed}. */
    private static final class Choosy extends ForwardingFormat {

        Choosy() {
            super(new ReferenceFormat());
        }

        @Override
        public void requireReadable(MessageTypes types) {
            if (types.named("bell.pressed") != null) throw new ConfigurationException("BellPressed cannot be read");
        }
    }
}
