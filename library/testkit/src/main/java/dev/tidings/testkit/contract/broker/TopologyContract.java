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

import dev.tidings.spi.Topology;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Rules for declaring queues, bindings and wildcards. */
interface TopologyContract {

    BrokerFixture fixture();

    @Test
    default void declaring_a_topology_twice_has_one_effect() {
        var names = Names.fresh();
        try (var first = started(fixture());
                var second = started(fixture())) {
            declared(first, names.topology());
            declared(second, names.topology());
            var received = Received.acked();
            first.consume(names.queue(), 10, received);

            publishText(first, names, "once");

            eventually().until(() -> received.texts().equals(List.of("once")));
        }
    }

    @Test
    default void star_matches_one_word_and_hash_any_number() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(
                    broker,
                    Topology.empty()
                            .bind(names.exchange(), "user.*", names.queue() + ".star")
                            .bind(names.exchange(), "user.#", names.queue() + ".hash")
                            .bind(names.exchange(), "user.created", names.queue() + ".exact"));
            var star = Received.acked();
            var hash = Received.acked();
            var exact = Received.acked();
            broker.consume(names.queue() + ".star", 10, star);
            broker.consume(names.queue() + ".hash", 10, hash);
            broker.consume(names.queue() + ".exact", 10, exact);

            for (var key : List.of("user", "user.created", "user.created.v2", "user.deleted"))
                outcome(broker.publish(message(names.exchange(), key, key), null, true));

            eventually()
                    .until(() ->
                            hash.texts().equals(List.of("user", "user.created", "user.created.v2", "user.deleted")));
            eventually().until(() -> star.texts().equals(List.of("user.created", "user.deleted")));
            eventually().until(() -> exact.texts().equals(List.of("user.created")));
        }
    }

    @Test
    default void a_message_that_matches_two_bindings_arrives_once() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology().bind(names.exchange(), "#", names.queue()));
            var received = Received.acked();
            broker.consume(names.queue(), 10, received);

            publishText(broker, names, "first");
            publishText(broker, names, "second");

            eventually().until(() -> received.texts().contains("second"));
            assertThat(received.texts()).containsExactly("first", "second");
        }
    }

    @Test
    default void a_declaration_during_an_outage_takes_effect_later() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            fixture().stop();
            CompletionStage<Void> declared;
            try {
                declared = broker.declare(names.topology());
                assertThat(declared.toCompletableFuture()).isNotDone();
            } finally {
                fixture().start();
            }
            eventually().until(() -> declared.toCompletableFuture().isDone());
            assertThat(outcome(publishAgainUntilTaken(broker, names.message("now"))))
                    .isEqualTo(confirmed());
        }
    }
}
