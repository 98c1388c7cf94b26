package dev.tidings.testkit.internal.change;

import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static dev.tidings.testkit.contract.broker.BrokerSteps.started;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.BrokerRefusalException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.change.QueueAdmin;
import dev.tidings.internal.sharing.QueueReaders;
import dev.tidings.internal.sharing.ReaderTag;
import dev.tidings.internal.sharing.ReaderTags;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import dev.tidings.spi.Topology.Binding;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.contract.broker.Names;
import dev.tidings.testkit.contract.broker.Received;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The rules of {@link QueueAdmin} and {@link QueueReaders}, one case per rule. */
@Timeout(Patience.LONGEST_CASE)
public interface QueueAdminContract {

    BrokerFixture fixture();

    @Test
    default void after_a_repeated_rebind_each_unhandled_message_arrives_once() {
        var old = Names.fresh();
        var renamed = new Names(old.exchange(), old.key(), old.queue() + ".new");
        try (var before = started(fixture())) {
            declared(before, old.topology());
            publish(before, old, "handled");
            drain(before, old, "handled");
            publish(before, old, "waiting");
        }
        try (var broker = started(fixture())) {
            var admin = adminOf(broker);
            if (!admin.movesBacklog()) declared(broker, Topology.empty().queue(renamed.queue()));

            admin.rebind(bindingOf(old), bindingOf(renamed));
            publish(broker, old, "later");
            admin.rebind(bindingOf(old), bindingOf(renamed));

            if (admin.movesBacklog()) drain(broker, renamed, "waiting", "later");
            else {
                drain(broker, old, "waiting");
                drain(broker, renamed, "later");
            }
            assertThat(admin.depthOf(old.queue())).isEqualTo(new QueueDepth(0, 0));
        }
    }

    @Test
    default void a_client_drains_a_queue_that_it_has_not_declared_again_and_again() {
        var names = Names.fresh();
        var texts = IntStream.range(0, 25).mapToObj(Integer::toString).toArray(String[]::new);
        try (var owner = started(fixture());
                var mover = started(fixture())) {
            declared(owner, names.topology().orderedQueue(names.queue()));
            for (int round = 0; round < 3; round++) {
                publish(owner, names, texts);
                drain(mover, names, texts);
            }
        }
    }

    @Test
    default void a_client_does_not_declare_a_removed_binding_again() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            declared(broker, names.topology());

            adminOf(broker).rebind(bindingOf(names), Set.of());
            // Kafka's client has no connection to lose, and declares everything with each declaration.
            if (broker.capabilities().contains(Broker.Capability.REDELIVERY_ON_DISCONNECT))
                fixture().dropConnections();
            declared(broker, Names.fresh().topology());

            eventually()
                    .until(() -> broker.publish(names.message("unbound"))
                                    .toCompletableFuture()
                                    .join()
                            instanceof PublishOutcome.Unroutable);
        }
    }

    @Test
    default void removing_a_missing_binding_or_queue_succeeds() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            var admin = adminOf(broker);

            admin.rebind(bindingOf(names), Set.of());
            admin.delete(names.queue());

            assertThat(admin.depthOf(names.queue())).isNull();
        }
    }

    @Test
    default void a_queue_is_deleted_with_its_messages_unless_it_has_consumers() {
        var names = Names.fresh();
        try (var broker = started(fixture())) {
            var admin = adminOf(broker);
            declared(broker, names.topology());
            publish(broker, names, "deleted");
            var received = Received.unsettled();
            var consumption = broker.consume(names.queue(), 1, received);
            eventually().until(() -> !received.texts().isEmpty());
            assertThatThrownBy(() -> admin.delete(names.queue())).isInstanceOf(BrokerRefusalException.class);
            consumption.giveBack();
            awaitUnread(broker, names, 1);

            admin.delete(names.queue());

            declared(broker, Names.fresh().topology());
            assertThat(admin.depthOf(names.queue())).isNull();
            declared(broker, names.topology());
            awaitUnread(broker, names, 0);
        }
    }

    @Test
    default void a_tagged_consumer_works_and_shows_its_tag_if_the_broker_lists_readers() {
        var names = Names.fresh();
        var tag = new ReaderTag(ReaderTag.keyOf("one"), false, "urn:test:mails", "db:5432/mails/tidings");
        try (var tagged = started(fixture());
                var plain = started(fixture())) {
            declared(tagged, names.topology());
            requireNonNull(tagged.adapterPort(ReaderTags.class)).put(names.queue(), () -> tag);
            for (var each : List.of(tagged, plain)) each.consume(names.queue(), 1, Delivery::ack);
            eventually()
                    .ignoreException(UnavailableException.class)
                    .until(() -> new QueueDepth(0, 2).equals(adminOf(plain).depthOf(names.queue())));
            var readers = plain.adapterPort(QueueReaders.class);
            if (readers == null) return;

            requireNonNull(tagged.adapterPort(QueueReaders.class)).introduce(tag);

            eventually()
                    .untilAsserted(
                            () -> assertThat(readers.of(Set.of(names.queue()))).containsValue(Set.of(tag)));
        }
    }

    static QueueAdmin adminOf(Broker broker) {
        return requireNonNull(broker.adapterPort(QueueAdmin.class));
    }

    static Set<Binding> bindingOf(Names names) {
        return names.topology().bindings();
    }

    static void publish(Broker broker, Names names, String... texts) {
        var verdicts = Stream.of(texts).map(names::message).map(broker::publish).toList();
        for (var verdict : verdicts)
            assertThat(verdict.toCompletableFuture().join()).isEqualTo(new PublishOutcome.Confirmed());
    }

    /** Expects exactly these messages, and gives the queue back right after the last ack. */
    static void drain(Broker broker, Names names, String... texts) {
        var acked = new CopyOnWriteArrayList<String>();
        var consumption = broker.consume(names.queue(), 10, delivery -> {
            delivery.ack();
            acked.add(new String(delivery.message().body(), UTF_8));
        });
        eventually().until(() -> acked.size() >= texts.length);
        consumption.giveBack();
        assertThat(acked).containsExactly(texts);
        awaitUnread(broker, names, 0);
    }

    private static void awaitUnread(Broker broker, Names names, long waiting) {
        eventually()
                .untilAsserted(
                        () -> assertThat(adminOf(broker).depthOf(names.queue())).isEqualTo(new QueueDepth(waiting, 0)));
    }
}
