package dev.tidings.testkit.contract.broker;

import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static dev.tidings.testkit.contract.broker.BrokerSteps.publishText;
import static dev.tidings.testkit.contract.broker.BrokerSteps.started;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spi.Broker;
import dev.tidings.spi.Broker.Capability;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules for acks, requeues and lost channels. */
interface SettlingContract {

    BrokerFixture fixture();

    @Test
    default void a_requeued_message_returns_as_redelivered() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            publishText(broker, names, "again");
            var received = Received.unsettled();
            broker.consume(names.queue(), 1, received);
            eventually().until(() -> received.count() == 1);

            received.get(0).requeue();

            eventually().until(() -> received.count() == 2);
            assertThat(received.get(0).redelivered()).isFalse();
            assertThat(received.get(1).redelivered()).isTrue();
            assertThat(Received.text(received.get(1))).isEqualTo("again");
        }
    }

    /** A client may send acks in batches, but never for a message that is still being handled. */
    @Test
    default void an_ack_settles_only_its_own_message() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            for (int i = 0; i < 30; i++) publishText(broker, names, "m" + i);
            var received = Received.unsettled();
            broker.consume(names.queue(), 40, received);
            eventually().until(() -> received.count() == 30);

            for (int i = 29; i >= 0; i--) if (i != 7 && i != 20) received.get(i).ack();
        }
        try (var broker = started(fixture())) {
            var again = Received.acked();
            broker.consume(names.queue(), 40, again);
            eventually().until(() -> again.count() >= 2);
            publishText(broker, names, "marker");
            eventually().until(() -> again.texts().contains("marker"));
            assertThat(again.texts()).containsExactlyInAnyOrder("m7", "m20", "marker");
        }
    }

    @Test
    default void acks_survive_the_close_of_their_consumption() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            for (int i = 0; i < 30; i++) publishText(broker, names, "m" + i);
            var received = Received.unsettled();
            var consumption = broker.consume(names.queue(), 100, received);
            eventually().until(() -> received.count() == 30);

            for (int i = 0; i < 30; i++) received.get(i).ack();
            consumption.close();

            assertEmpty(broker, names);
        }
    }

    @Test
    default void acks_survive_the_close_of_the_broker() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            for (int i = 0; i < 30; i++) publishText(broker, names, "m" + i);
            var received = Received.unsettled();
            broker.consume(names.queue(), 100, received);
            eventually().until(() -> received.count() == 30);

            for (int i = 0; i < 30; i++) received.get(i).ack();
        }
        try (var broker = started(fixture())) {
            assertEmpty(broker, names);
        }
    }

    @Test
    default void settling_a_message_twice_has_one_effect() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            for (var text : List.of("a", "b", "c")) publishText(broker, names, text);
            var received = Received.unsettled();
            broker.consume(names.queue(), 1, received);
            eventually().until(() -> received.count() == 1);

            received.get(0).ack();
            received.get(0).ack();
            received.get(0).requeue();
            eventually().until(() -> received.count() == 2);
            received.get(1).ack();

            eventually().until(() -> received.count() == 3);
            assertThat(received.texts()).containsExactly("a", "b", "c");
            // An unknown delivery tag may make the broker close the channel. Then all messages return.
            assertThat(received.get(0).open()).isTrue();
        }
    }

    @Test
    default void unsettled_messages_return_after_a_lost_connection() {
        BrokerSteps.assume(fixture(), Capability.REDELIVERY_ON_DISCONNECT);
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            publishText(broker, names, "survivor");
            var received = Received.unsettled();
            broker.consume(names.queue(), 5, received);
            eventually().until(() -> received.count() == 1);

            fixture().dropConnections();

            eventually().until(() -> received.count() == 2);
            assertThat(received.get(0).open()).isFalse();
            assertThat(received.get(1).open()).isTrue();
            assertThat(received.get(1).redelivered()).isTrue();
            received.get(1).ack();
        }
    }

    /** On a new channel, the same tag means another message. A stale handle must not settle it (H3). */
    @Test
    default void a_handle_whose_channel_is_gone_settles_nothing() {
        BrokerSteps.assume(fixture(), Capability.REDELIVERY_ON_DISCONNECT);
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            publishText(broker, names, "a");
            publishText(broker, names, "b");
            var received = Received.unsettled();
            broker.consume(names.queue(), 1, received);
            eventually().until(() -> received.count() == 1);
            fixture().dropConnections();
            eventually().until(() -> received.count() == 2);

            received.get(0).ack(); // stale
            fixture().dropConnections();

            eventually().until(() -> received.count() == 3);
            received.get(2).ack();
            eventually().until(() -> received.count() == 4);
            assertThat(received.texts()).containsExactly("a", "a", "a", "b");
        }
    }

    /** Checks that a new consumer gets only the marker. */
    private static void assertEmpty(Broker broker, Names names) {
        var next = Received.acked();
        broker.consume(names.queue(), 100, next);
        publishText(broker, names, "marker");
        eventually().until(() -> next.texts().contains("marker"));
        assertThat(next.texts()).containsExactly("marker");
    }
}
