package dev.tidings.testkit.contract.broker;

import static dev.tidings.testkit.contract.broker.BrokerSteps.confirmed;
import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static dev.tidings.testkit.contract.broker.BrokerSteps.message;
import static dev.tidings.testkit.contract.broker.BrokerSteps.outcome;
import static dev.tidings.testkit.contract.broker.BrokerSteps.publishAgainUntilTaken;
import static dev.tidings.testkit.contract.broker.BrokerSteps.publishText;
import static dev.tidings.testkit.contract.broker.BrokerSteps.started;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spi.Broker;
import dev.tidings.spi.Broker.Capability;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.Patience;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The rules for {@link Broker#consumeTemporary}, which broadcasts and requests need. Implement it beside
 * {@link BrokerContract} if your transport has temporary queues.
 */
@Timeout(Patience.LONGEST_CASE)
public interface TemporaryQueueContract {

    /** Returns the broker under test. */
    BrokerFixture fixture();

    @Test
    default void each_temporary_queue_gets_every_message_of_its_bindings() {
        var names = Names.fresh();
        try (var one = started(fixture());
                var other = started(fixture())) {
            var first = TemporaryReceived.bound(one, names);
            var second = TemporaryReceived.bound(other, names);

            publishText(one, names, "a");
            publishText(one, names, "b");

            eventually().until(() -> first.received().texts().equals(List.of("a", "b")));
            eventually().until(() -> second.received().texts().equals(List.of("a", "b")));
            assertThat(first.received().last().message().queue()).isEqualTo(names.queue());
        }
    }

    @Test
    default void the_address_of_a_temporary_queue_reaches_it_alone() {
        var names = Names.fresh();
        try (var one = started(fixture());
                var other = started(fixture())) {
            var first = TemporaryReceived.bound(one, names);
            var second = TemporaryReceived.bound(other, names);

            assertThat(outcome(other.publish(message("", first.address(), "first"), null, true)))
                    .isEqualTo(confirmed());
            eventually().until(() -> first.received().count() == 1); // two routes need not keep an order
            publishText(other, names, "both");

            eventually().until(() -> first.received().texts().equals(List.of("first", "both")));
            eventually().until(() -> second.received().texts().equals(List.of("both")));
            assertThat(first.address()).startsWith(names.queue() + ".tmp-");
        }
    }

    @Test
    default void a_temporary_queue_ends_with_its_consumption_or_its_client() {
        var names = Names.fresh();
        try (var staying = started(fixture())) {
            var ofConsumption = TemporaryReceived.bound(staying, names);
            TemporaryReceived ofClient;
            try (var leaving = started(fixture())) {
                ofClient = TemporaryReceived.bound(leaving, names);
            }
            ofConsumption.close();

            for (var address : List.of(ofConsumption.address(), ofClient.address()))
                eventually()
                        .until(() -> outcome(staying.publish(message("", address, "late"), null, true))
                                instanceof PublishOutcome.Unroutable);
        }
    }

    @Test
    default void a_lost_temporary_queue_is_reported_and_replaced() {
        BrokerSteps.assume(fixture(), Capability.REDELIVERY_ON_DISCONNECT);
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            var consumer = TemporaryReceived.bound(broker, names);
            var first = consumer.address();

            fixture().dropConnections();

            eventually().until(() -> consumer.lost().contains(first));
            eventually().until(() -> !consumer.address().equals(first));
            publishAgainUntilTaken(broker, names.message("after"));
            eventually().until(() -> consumer.received().texts().contains("after"));
        }
    }

    @Test
    default void a_temporary_queue_reports_its_depth_under_its_name() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            TemporaryReceived.bound(broker, names);

            assertThat(broker.depths(List.of(names.queue())))
                    .hasEntrySatisfying(
                            names.queue(),
                            depth -> assertThat(depth.consumers()).isOne());
        }
    }

    @Test
    default void a_temporary_queue_waits_for_its_missing_exchange() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            var consumer = TemporaryReceived.of(broker, names);
            eventually().until(() -> !broker.conditions().isEmpty());
            assertThat(consumer.isCreated()).isFalse();

            declared(broker, Topology.empty().exchange(names.exchange()));

            eventually().until(consumer::isCreated);
            eventually().until(() -> broker.conditions().isEmpty());
            publishText(broker, names, "now");
            eventually().until(() -> consumer.received().texts().equals(List.of("now")));
        }
    }
}
