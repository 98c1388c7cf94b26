package dev.tidings.testkit.contract.broker;

import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static dev.tidings.testkit.contract.broker.BrokerSteps.message;
import static dev.tidings.testkit.contract.broker.BrokerSteps.started;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.Patience;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The rules for a broker with {@link Broker.Capability#KEYS}, in place of {@link OrderedQueueContract}. */
@Timeout(Patience.LONGEST_CASE)
public interface KeyedQueueContract {
    /** Returns the broker under test, with at least four partitions for each exchange. */
    BrokerFixture fixture();

    @Test
    default void consumers_share_the_keys_and_each_key_keeps_its_order_as_they_come_and_go() {
        var names = Names.fresh();
        var all = Received.acked();
        var there = Received.unsettled();
        var rounds = new AtomicInteger();
        try (var staying = started(fixture())) {
            declared(staying, names.topology().orderedQueue(names.queue()));
            staying.consume(names.queue(), 8, all);
            eventually().until(() -> publishRound(staying, names, rounds) && all.count() > 0);
            try (var visiting = started(fixture())) {
                visiting.consume(names.queue(), 8, there.andThen(all));
                eventually().until(() -> publishRound(staying, names, rounds) && there.count() > 50);
            }
            publishRound(staying, names, rounds);

            eventually().until(() -> Set.copyOf(all.texts()).size() == rounds.get() * 16);
            assertThat(byKey(all).values())
                    .allSatisfy(texts -> assertThat(texts).isSorted());
            assertThat(byKey(there)).hasSizeLessThan(16);
        }
    }

    @Test
    default void the_next_consumer_gets_the_unsettled_messages_first_and_only_these_as_redelivered() {
        var names = Names.fresh();
        try (var first = started(fixture());
                var second = started(fixture())) {
            declared(first, names.topology().orderedQueue(names.queue()));
            for (int i = 0; i < 7; i++) publish(first, names.message("m" + i), "key");
            var held = Received.unsettled();
            var consumption = first.consume(names.queue(), 3, held);
            eventually().until(() -> held.count() == 3);
            held.get(1).ack();
            eventually().until(() -> held.count() == 4);

            consumption.giveBack();
            held.get(0).ack();
            eventually()
                    .until(() -> first.depths(List.of(names.queue())).values().stream()
                            .anyMatch(depth -> depth.consumers() == 0));
            var next = Received.acked();
            second.consume(names.queue(), 3, next);

            eventually().until(() -> next.texts().contains("m6"));
            assertThat(held.get(0).open()).isFalse();
            assertThat(next.texts()).containsExactly("m0", "m2", "m3", "m4", "m5", "m6");
            assertThat(IntStream.range(0, 6).filter(i -> next.get(i).redelivered()))
                    .containsExactly(0, 1, 2);
        }
    }

    @Test
    default void an_unsettled_message_does_not_hold_up_later_ones() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            publish(broker, names.message("slow"), "k0");
            var rounds = new AtomicInteger();
            while (rounds.get() < 20) publishRound(broker, names, rounds);
            var received = Received.acked();

            broker.consume(names.queue(), 2, delivery -> {
                if (!Received.text(delivery).equals("slow")) received.accept(delivery);
            });

            eventually().until(() -> received.count() == 20 * 16);
        }
    }

    @Test
    default void a_running_consumer_gets_what_another_instance_has_just_bound() {
        var names = Names.fresh();
        try (var old = started(fixture());
                var deployed = started(fixture())) {
            declared(old, names.topology());
            var received = Received.acked();
            old.consume(names.queue(), 10, received);
            publish(old, names.message("known"), "key");
            eventually().until(() -> received.count() == 1);

            for (var exchange : List.of(names.exchange(), names.exchange() + ".more")) {
                declared(deployed, Topology.empty().bind(exchange, "contract.added", names.queue()));
                publish(deployed, message(exchange, "contract.added", exchange), "key");
                eventually().until(() -> received.texts().contains(exchange));
            }
        }
    }

    @Test
    default void an_unroutable_message_that_must_route_is_not_kept() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            var command = message(names.exchange(), "contract.asked", "early");
            assertThat(BrokerSteps.outcome(broker.publish(command, "key", true)))
                    .isInstanceOf(PublishOutcome.Unroutable.class);

            declared(broker, Topology.empty().bind(names.exchange(), "contract.asked", names.queue()));
            publish(broker, names.message("marker"), "key");
            var received = Received.acked();
            broker.consume(names.queue(), 10, received);

            eventually().until(() -> received.texts().equals(List.of("marker")));
        }
    }

    /** The timeout of a saga that waits for an event needs this. */
    @Test
    default void a_message_straight_to_an_ordered_queue_follows_all_earlier_messages() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology().orderedQueue(names.queue()));
            var rounds = new AtomicInteger();
            while (rounds.get() < 10) publishRound(broker, names, rounds);
            publish(broker, message("", names.queue(), "timeout"), "saga");
            var received = Received.acked();

            broker.consume(names.queue(), 4, received);

            eventually().until(() -> received.count() == 10 * 16 + 1);
            assertThat(received.texts()).endsWith("timeout");
        }
    }

    private static void publish(Broker broker, OutgoingMessage message, String key) {
        assertThat(BrokerSteps.outcome(broker.publish(message, key, false))).isEqualTo(BrokerSteps.confirmed());
    }

    /** Publishes the next message of 16 keys. Returns true, for the use in a condition. */
    private static boolean publishRound(Broker broker, Names names, AtomicInteger rounds) {
        int round = rounds.getAndIncrement();
        var verdicts = IntStream.range(0, 16)
                .mapToObj(key -> broker.publish(names.message("k%d %06d".formatted(key, round)), "k" + key, true))
                .toList();
        assertThat(verdicts).map(BrokerSteps::outcome).containsOnly(BrokerSteps.confirmed());
        return true;
    }

    private static Map<String, List<String>> byKey(Received received) {
        return received.texts().stream()
                .distinct()
                .collect(Collectors.groupingBy(text -> text.substring(0, text.indexOf(' '))));
    }
}
