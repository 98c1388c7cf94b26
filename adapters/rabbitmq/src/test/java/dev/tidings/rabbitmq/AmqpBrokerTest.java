package dev.tidings.rabbitmq;

import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.BrokerStatus;
import dev.tidings.MessageProperties;
import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.contract.broker.Names;
import java.net.URI;
import java.time.Duration;
import java.util.AbstractList;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The two connections of a broker client. */
class AmqpBrokerTest {

    private final URI address = SharedBroker.started().uri();
    private final Names names = Names.fresh();

    @Test
    void a_failing_consuming_connection_shows_but_spares_publishing() {
        var nowhere = RabbitAddress.parse("amqp://127.0.0.1:1");
        Function<String, Connector> connectors = purpose ->
                new Connector(purpose.equals("consuming") ? nowhere : RabbitAddress.of(address), purpose, null);
        try (var broker = new AmqpBroker(
                connectors,
                TopologyMode.DECLARE,
                ExistingParts.NONE,
                new PublishingSide.Limits(Duration.ofMinutes(5), 8),
                null)) {
            broker.consume(names.queue(), 65_535, delivery -> {});
            assertThat(broker.status()).isInstanceOf(BrokerStatus.Stopped.class);
            assertThat(broker.takesMessages()).isFalse();

            broker.start();

            eventually().until(broker::takesMessages);
            assertThat(broker.status()).isInstanceOf(BrokerStatus.Disconnected.class);
        }
    }

    @Test
    void the_supervisor_of_idle_consumers_sleeps() {
        try (var broker = started(address)) {
            declared(broker, names.topology());
            broker.consume(names.queue(), 1, delivery -> {});
            eventually().until(() -> broker.status() instanceof BrokerStatus.Connected);

            eventually()
                    .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                            .filteredOn(thread -> thread.getName().equals("tidings-consuming"))
                            .extracting(Thread::getState)
                            .containsOnly(Thread.State.TIMED_WAITING));
        }
    }

    @Test
    void a_consumer_without_a_free_channel_is_a_condition() {
        try (var broker = started(URI.create(address + "?channel_max=1"))) {
            try (var declaring = started(address)) {
                declared(declaring, names.topology());
            }

            broker.consume(names.queue(), 1, delivery -> {});
            broker.consume(names.queue(), 1, delivery -> {});

            eventually()
                    .untilAsserted(() -> assertThat(broker.conditions())
                            .singleElement()
                            .asString()
                            .contains(names.queue(), "channel"));
        }
    }

    @Test
    void h34_publishing_continues_after_an_error_in_a_write() {
        var caller = Thread.currentThread();
        var failsInTheWriter = new AbstractList<String>() {
            @Override
            public String get(int index) {
                if (Thread.currentThread().equals(caller)) return "fine";
                throw new LinkageError("as this test wants it");
            }

            @Override
            public int size() {
                return 1;
            }
        };
        try (var broker = started(address)) {
            assertThat(publish(broker, new Object())).isInstanceOf(PublishOutcome.Refused.class);
            assertThat(publish(broker, failsInTheWriter)).isInstanceOf(PublishOutcome.Refused.class);

            eventually().until(() -> publish(broker, "fine") instanceof PublishOutcome.Unroutable);
        }
    }

    private static PublishOutcome publish(Broker broker, Object header) {
        var properties = MessageProperties.none().headers(Map.of("header", header));
        return broker.publish(new OutgoingMessage("amq.topic", "nobody", properties, new byte[1]), null, true)
                .toCompletableFuture()
                .join();
    }

    private static Broker started(URI address) {
        var broker = PatientClient.builder(address)
                .connectionName("test")
                .topology(TopologyMode.DECLARE)
                .build();
        broker.start();
        eventually().until(broker::takesMessages);
        return broker;
    }
}
