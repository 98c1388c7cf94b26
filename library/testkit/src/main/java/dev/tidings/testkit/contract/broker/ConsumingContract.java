package dev.tidings.testkit.contract.broker;

import static dev.tidings.testkit.contract.broker.BrokerSteps.confirmed;
import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static dev.tidings.testkit.contract.broker.BrokerSteps.message;
import static dev.tidings.testkit.contract.broker.BrokerSteps.outcome;
import static dev.tidings.testkit.contract.broker.BrokerSteps.publishText;
import static dev.tidings.testkit.contract.broker.BrokerSteps.started;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.spi.Broker.Capability;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rules for consumers: which messages they get, in which order, and how many at a time. */
interface ConsumingContract {

    BrokerFixture fixture();

    @Test
    default void one_consumer_gets_messages_in_queue_order() {
        BrokerSteps.assume(fixture(), Capability.QUEUE_ORDER);
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            var received = Received.acked();
            var sent = IntStream.range(0, 500).mapToObj(i -> "m" + i).toList();
            for (var text : sent.subList(0, 250)) publishText(broker, names, text);

            broker.consume(names.queue(), 20, received);
            for (var text : sent.subList(250, 500)) publishText(broker, names, text);

            eventually().until(() -> received.count() == 500);
            assertThat(received.texts()).isEqualTo(sent);
        }
    }

    @Test
    default void unsettled_messages_never_exceed_the_prefetch() {
        BrokerSteps.assume(fixture(), Capability.SHARED_MESSAGES);
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            for (int i = 0; i < 20; i++) publishText(broker, names, "m" + i);
            var received = Received.unsettled();
            var probe = Received.acked();

            broker.consume(names.queue(), 3, received);
            eventually().until(() -> received.count() == 3);
            // The other consumer gets the remaining messages.
            broker.consume(names.queue(), 10, probe);
            eventually().until(() -> probe.count() == 17);
            assertThat(received.count()).isEqualTo(3);

            received.get(0).ack();
            publishText(broker, names, "next");
            eventually().until(() -> received.count() + probe.count() == 21);
            assertThat(received.count()).isLessThanOrEqualTo(4);
        }
    }

    @Test
    default void a_consumer_waits_for_its_missing_queue() {
        var names = Names.fresh();
        var missing = names.queue() + ".missing";
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            var waiting = Received.acked();
            var received = Received.acked();

            broker.consume(missing, 10, waiting);
            broker.consume(names.queue(), 10, received);

            eventually()
                    .until(() -> broker.conditions().stream()
                            .map(BrokerCondition::about)
                            .toList()
                            .equals(List.of("consumer of " + missing)));
            publishText(broker, names, "the others go on");
            eventually().until(() -> received.texts().equals(List.of("the others go on")));
            assertThat(broker.status()).isInstanceOf(BrokerStatus.Connected.class);

            declared(broker, Topology.empty().queue(missing));
            assertThat(outcome(broker.publish(message("", missing, "now"), null, true)))
                    .isEqualTo(confirmed());
            eventually().until(() -> waiting.texts().equals(List.of("now")));
            eventually().until(() -> broker.conditions().isEmpty());
        }
    }

    @Test
    default void consumers_of_one_queue_share_its_messages() {
        BrokerSteps.assume(fixture(), Capability.SHARED_MESSAGES);
        var names = Names.fresh();
        try (var one = started(fixture());
                var other = started(fixture())) {
            declared(one, names.topology());
            var here = Received.unsettled();
            var there = Received.unsettled();
            one.consume(names.queue(), 5, here);
            other.consume(names.queue(), 5, there);

            for (int i = 0; i < 10; i++) publishText(one, names, "m" + i);

            eventually().until(() -> here.count() == 5 && there.count() == 5);
            assertThat(union(here.texts(), there.texts())).hasSize(10);
        }
    }

    @Test
    default void a_closed_consumption_can_still_settle_its_messages() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            publishText(broker, names, "first");
            publishText(broker, names, "second");
            var closed = Received.unsettled();
            var consumption = broker.consume(names.queue(), 1, closed);
            eventually().until(() -> closed.count() == 1);

            consumption.close();
            consumption.close();
            closed.get(0).ack();
            var next = Received.acked();
            broker.consume(names.queue(), 10, next);

            eventually().until(() -> next.texts().equals(List.of("second")));
            assertThat(closed.texts()).containsExactly("first");
        }
    }

    @Test
    default void a_queue_can_be_consumed_again_after_a_close() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            var received = Received.acked();

            broker.consume(names.queue(), 5, received).close();
            broker.consume(names.queue(), 5, received);
            publishText(broker, names, "again");

            eventually().until(() -> received.texts().equals(List.of("again")));
        }
    }

    /** A failing receiver must neither block the queue nor lose the message. */
    @Test
    default void a_receiver_that_throws_gets_the_message_again() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            var sent = IntStream.range(0, 10).mapToObj(i -> "m" + i).toList();
            for (var text : sent) publishText(broker, names, text);
            var faults = new AtomicInteger(3);
            var received = Received.acked();

            broker.consume(names.queue(), 3, delivery -> {
                if (new String(delivery.message().body(), UTF_8).equals("m1") && faults.getAndDecrement() > 0)
                    throw new LinkageError("as this test wants it");
                received.accept(delivery);
            });

            eventually().until(() -> Set.copyOf(received.texts()).equals(Set.copyOf(sent)));
        }
    }

    @Test
    default void a_queue_reports_its_messages_and_consumers() {
        var names = Names.fresh();
        var missing = names.queue() + ".missing";
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            for (int i = 0; i < 5; i++) publishText(broker, names, "m" + i);
            eventually()
                    .until(
                            () -> broker.depths(List.of(missing, names.queue())),
                            Map.of(names.queue(), new QueueDepth(5, 0))::equals);

            broker.consume(names.queue(), 3, Received.unsettled());

            // Some brokers also count unsettled messages.
            eventually()
                    .until(
                            () -> broker.depths(List.of(names.queue())).get(names.queue()),
                            depth -> depth != null
                                    && depth.consumers() == 1
                                    && depth.waiting() >= 2
                                    && depth.waiting() <= 5);
        }
    }

    @Test
    default void no_queue_looks_empty_while_the_broker_is_down() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            publishText(broker, names, "waits");
            fixture().stop();
            try {
                assertThat(broker.depths(List.of(names.queue()))).isEmpty();
            } finally {
                fixture().start();
            }
        }
    }

    @Test
    default void a_consumer_from_before_the_start_gets_messages() {
        var names = Names.fresh();
        var received = Received.acked();
        try (var broker = fixture().connect()) {
            broker.declare(names.topology());
            broker.consume(names.queue(), 65_535, received);

            broker.start();
            eventually().until(broker::takesMessages);
            publishText(broker, names, "early");

            eventually().until(() -> received.count() == 1);
        }
    }

    private static Set<String> union(List<String> some, List<String> others) {
        var all = new HashSet<>(some);
        all.addAll(others);
        return all;
    }
}
