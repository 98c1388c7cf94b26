package dev.tidings.testkit.contract.broker;

import static dev.tidings.testkit.contract.broker.BrokerSteps.confirmed;
import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static dev.tidings.testkit.contract.broker.BrokerSteps.message;
import static dev.tidings.testkit.contract.broker.BrokerSteps.outcome;
import static dev.tidings.testkit.contract.broker.BrokerSteps.publishAgainUntilTaken;
import static dev.tidings.testkit.contract.broker.BrokerSteps.started;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.BrokerStatus;
import dev.tidings.MessageProperties;
import dev.tidings.spi.Broker.Capability;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rules for publishing: where a message arrives, and which verdict its sender gets. */
interface PublishingContract {

    BrokerFixture fixture();

    @Test
    default void a_confirmed_message_arrives_unchanged() {
        var names = Names.fresh();
        var time = Instant.ofEpochSecond(1_700_000_000);
        var properties = new MessageProperties(
                "application/json",
                "utf-8",
                "id-1",
                "correlation-1",
                "reply",
                "user.created",
                "app",
                time,
                Map.of(
                        "text",
                        "grüße",
                        "number",
                        7,
                        "yes",
                        true,
                        "list",
                        List.of("a", "b"),
                        "table",
                        Map.of("k", "v")));
        var body = new byte[2 * 1024 * 1024];
        for (int i = 0; i < body.length; i++) body[i] = (byte) i;
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            var received = Received.acked();
            broker.consume(names.queue(), 10, received);

            var outcome = outcome(
                    broker.publish(new OutgoingMessage(names.exchange(), names.key(), properties, body), null, true));

            assertThat(outcome).isEqualTo(confirmed());
            eventually().until(() -> received.count() == 1);
            var message = received.last().message();
            assertThat(message.body()).isEqualTo(body);
            assertThat(message.properties()).isEqualTo(properties);
            assertThat(message.queue()).isEqualTo(names.queue());
            assertThat(message.exchange()).isEqualTo(names.exchange());
            assertThat(message.routingKey()).isEqualTo(names.key());
            assertThat(received.last().redelivered()).isFalse();
        }
    }

    @Test
    default void the_default_exchange_routes_by_queue_name() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            var received = Received.acked();
            broker.consume(names.queue(), 10, received);

            assertThat(outcome(broker.publish(message("", names.queue(), "direct"), null, true)))
                    .isEqualTo(confirmed());

            eventually().until(() -> received.texts().equals(List.of("direct")));
        }
    }

    @Test
    default void a_message_without_a_matching_queue_is_unroutable() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());

            assertThat(outcome(broker.publish(message(names.exchange(), "nobody.listens", "lost"), null, true)))
                    .isEqualTo(new PublishOutcome.Unroutable(names.exchange(), "nobody.listens"));
            assertThat(outcome(broker.publish(message("", names.queue() + ".none", "lost"), null, true)))
                    .isEqualTo(new PublishOutcome.Unroutable("", names.queue() + ".none"));
        }
    }

    @Test
    default void each_pipelined_publish_gets_its_own_verdict() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            var verdicts = new ArrayList<CompletionStage<PublishOutcome>>();

            for (int i = 0; i < 200; i++) {
                var key = i % 3 == 0 ? "nobody.listens" : names.key();
                verdicts.add(broker.publish(message(names.exchange(), key, "m" + i), null, true));
            }

            for (int i = 0; i < 200; i++)
                assertThat(outcome(verdicts.get(i)))
                        .as("message %d", i)
                        .isInstanceOf(i % 3 == 0 ? PublishOutcome.Unroutable.class : PublishOutcome.Confirmed.class);
        }
    }

    /** A broker may close the channel because of one message. The other messages must not suffer (H31). */
    @Test
    default void a_refused_message_does_not_affect_the_others() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            var received = Received.acked();
            broker.consume(names.queue(), 10, received);
            var verdicts = new ArrayList<CompletionStage<PublishOutcome>>();

            for (int i = 0; i < 200; i++) {
                var exchange = i % 50 == 20 ? names.exchange() + ".missing" : names.exchange();
                verdicts.add(broker.publish(message(exchange, names.key(), "m" + i), null, true));
            }

            var sound = new ArrayList<String>();
            for (int i = 0; i < 200; i++) {
                boolean refused = i % 50 == 20;
                if (!refused) sound.add("m" + i);
                assertThat(outcome(verdicts.get(i)))
                        .as("message %d", i)
                        .isInstanceOf(refused ? PublishOutcome.Refused.class : PublishOutcome.Confirmed.class);
            }
            eventually().until(() -> Set.copyOf(received.texts()).size() == sound.size());
            assertThat(List.copyOf(new LinkedHashSet<>(received.texts())))
                    .as("in the order in which they were published")
                    .isEqualTo(sound);
        }
    }

    @Test
    default void a_refused_message_is_accepted_once_its_exchange_exists() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            assertThat(outcome(broker.publish(names.message("early"), null, true)))
                    .isInstanceOf(PublishOutcome.Refused.class);
            assertThat(outcome(broker.publish(names.message("again"), null, true)))
                    .isInstanceOf(PublishOutcome.Refused.class);

            declared(broker, names.topology());

            assertThat(outcome(broker.publish(names.message("late"), null, true)))
                    .isEqualTo(confirmed());
            assertThat(outcome(broker.publish(names.message("later"), null, true)))
                    .isEqualTo(confirmed());
        }
    }

    /** After a refusal, a client may send the next message alone. Later messages must not overtake it. */
    @Test
    default void messages_keep_their_order_once_their_exchange_exists() {
        BrokerSteps.assume(fixture(), Capability.QUEUE_ORDER);
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            assertThat(outcome(broker.publish(names.message("early"), null, true)))
                    .isInstanceOf(PublishOutcome.Refused.class);
            declared(broker, names.topology());
            var received = Received.acked();
            broker.consume(names.queue(), 10, received);
            var texts = IntStream.range(0, 100).mapToObj(i -> "m" + i).toList();

            var verdicts = texts.stream()
                    .map(text -> broker.publish(names.message(text), null, true))
                    .toList();

            assertThat(verdicts).allMatch(verdict -> outcome(verdict).equals(confirmed()));
            eventually().until(() -> received.count() == texts.size());
            assertThat(received.texts()).isEqualTo(texts);
        }
    }

    @Test
    default void a_publish_is_not_sent_during_an_outage() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());
            fixture().stop();
            try {
                eventually().until(() -> broker.status() instanceof BrokerStatus.Disconnected);

                // A publish that is already under way gets another verdict.
                assertThat(outcome(broker.publish(names.message("down"), null, true)))
                        .isInstanceOf(PublishOutcome.NotSent.class);
            } finally {
                fixture().start();
            }
            assertThat(outcome(publishAgainUntilTaken(broker, names.message("up"))))
                    .isEqualTo(confirmed());
            eventually().until(() -> broker.status() instanceof BrokerStatus.Connected);
        }
    }

    @Test
    default void a_broker_sends_only_between_start_and_close() {
        var names = Names.fresh();
        var broker = fixture().connect();

        assertThat(outcome(broker.publish(names.message("early"), null, true)))
                .isInstanceOf(PublishOutcome.NotSent.class);
        assertThat(broker.status()).isEqualTo(new BrokerStatus.Stopped());
        broker.start();
        broker.start();
        declared(broker, names.topology());
        broker.close();
        broker.close();
        broker.start();

        assertThat(outcome(broker.publish(names.message("late"), null, true)))
                .isInstanceOf(PublishOutcome.NotSent.class);
        assertThat(broker.status()).isEqualTo(new BrokerStatus.Stopped());
    }
}
