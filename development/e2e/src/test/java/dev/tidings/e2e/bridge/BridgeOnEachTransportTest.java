package dev.tidings.e2e.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.ForeignMessage;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.e2e.change.Transport;
import dev.tidings.e2e.kafka.SharedKafka;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The parts of the bridge that depend on the service's own transport. */
@Tag("faults")
class BridgeOnEachTransportTest {

    @Nested
    class OnPostgres extends Cases {
        OnPostgres() {
            super(Transport.POSTGRES);
        }
    }

    @Nested
    @Tag("rabbitmq")
    class OnRabbit extends Cases {
        OnRabbit() {
            super(Transport.RABBITMQ);
        }
    }

    @Nested
    class OnKafka extends Cases {
        OnKafka() {
            super(Transport.KAFKA);
        }

        @Test
        void a_handler_reads_the_headers_and_the_place_of_a_record_also_at_its_retry() throws Exception {
            var seen = new CopyOnWriteArrayList<Map<String, Object>>();
            harbour.start(Subscription.of(harbour.queue)
                    .retry(Harbour.TWO_QUICK_ATTEMPTS)
                    .on(Harbour.Loaded.class, (message, tx) -> {
                        seen.add(message.headers());
                        if (seen.size() == 1) throw new IOException("once");
                    }));
            var body = "{\"id\":\"1\",\"type\":\"ship.loaded\",\"data\":" + Harbour.dataOf(0, 1) + "}";
            var record = new ProducerRecord<>(harbour.name, 2, "ship-0", body);
            record.headers().add("origin", "Zoë".getBytes(UTF_8)).add("kafka-offset", "forged".getBytes(UTF_8));
            var settings = Map.<String, Object>of("bootstrap.servers", SharedKafka.servers());
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                producer.send(record).get();
            }

            await().until(() -> seen.size() == 2);
            assertThat(seen)
                    .allSatisfy(headers -> assertThat(headers)
                            .containsAllEntriesOf(Map.of(
                                    "origin",
                                    "Zoë",
                                    "kafka-topic",
                                    harbour.name,
                                    "kafka-partition",
                                    "2",
                                    "kafka-offset",
                                    "0")));
        }
    }

    abstract static class Cases {

        @RegisterExtension
        final Harbour harbour;

        Cases(Transport transport) {
            harbour = new Harbour(transport);
        }

        @Test
        void events_from_before_the_first_start_reach_the_forwarder_in_order_through_failures() {
            var calls = new AtomicInteger();
            var peer = new Peer(event ->
                    calls.incrementAndGet() % 7 == 0 ? failedFuture(new IOException("away")) : completedFuture(null));
            var tidings = harbour.build(harbour.builder().subscribe(harbour.forwarder(peer)));
            Harbour.publish(tidings, 0, 50, 5);

            tidings.start();

            peer.awaitEachOnceInOrder(50, 5);
        }

        @Test
        void accepted_messages_take_effect_once_in_the_order_of_the_subject_in_their_data() {
            var tidings = harbour.start(harbour.noting(harbour.queue));

            for (int number = 0; number < 100; number++) {
                var message = AcceptTest.loaded(number, 5);
                tidings.accept(harbour.queue, number % 2 == 0 ? message : message.subject("ship-" + number % 5));
                tidings.accept(harbour.queue, AcceptTest.loaded(number / 2, 5));
            }

            await().until(() -> harbour.effects().size() >= 100 && harbour.count("outbox") == 0);
            Harbour.assertEachOnceInOrder(harbour.effects(), 100, 5);
        }

        @Test
        void accepted_messages_without_any_subject_keep_their_order() {
            var ships = new CopyOnWriteArrayList<String>();
            var subscription = Subscription.of(harbour.queue)
                    .ordered()
                    .on(
                            Harbour.Left.class,
                            (message, tx) -> ships.add(message.data().ship()));
            var tidings = harbour.build(harbour.builder().subscribe(subscription));
            var accepted = IntStream.range(0, 50).mapToObj(String::valueOf).toList();
            for (var each : accepted)
                tidings.accept(
                        harbour.queue, ForeignMessage.of("urn:a", each, "ship.left", "{\"ship\":\"" + each + "\"}"));

            tidings.start();

            await().until(() -> ships.size() == 50);
            assertThat(ships).isEqualTo(accepted);
        }

        @Test
        void headers_reach_the_handler_as_text_and_steer_nothing() {
            var seen = new CopyOnWriteArrayList<Message<Harbour.Loaded>>();
            var tidings = harbour.start(harbour.builder()
                    .propagate("tenant", "x-tenant")
                    .subscribe(Subscription.of(harbour.queue)
                            .batched(5)
                            .on(Harbour.Loaded.class, (message, tx) -> seen.add(message))));

            tidings.accept(
                    harbour.queue,
                    AcceptTest.loaded(0, 1)
                            .header("x-tenant", "acme")
                            .header("note", "Zoë\0\"'")
                            .header("ce_id", "other")
                            .header("cloudEvents_type", "other")
                            .header("content-encoding", "gzip")
                            .header("CC", "elsewhere"));

            await().until(() -> seen.size() == 1);
            assertThat(seen.getFirst().id()).isEqualTo("m0");
            assertThat(seen.getFirst().extensions()).containsEntry("tenant", "acme");
            assertThat(seen.getFirst().headers())
                    .containsEntry("note", "Zoë\0\"'")
                    .doesNotContainKey("CC");
        }

        @Test
        void a_renamed_forwarder_sends_its_backlog_and_nothing_twice() {
            var peer = new Peer(Peer.WORKING);
            var old = harbour.start(harbour.forwarder(peer));
            var sent = Harbour.publish(old, 0, 10, 10);
            await().until(() -> harbour.count("inbox") == 10);
            peer.behaviour = event -> failedFuture(new IOException("away"));
            Harbour.publish(old, 10, 150, 10);
            await().until(() -> harbour.count("outbox") == 0 && harbour.count("unhandled") > 0);
            old.close();

            peer.behaviour = Peer.WORKING;
            var renamed = harbour.start(Subscription.of(harbour.name + ".renamed")
                    .forward(harbour.name, "#", peer)
                    .formerly(harbour.queue));
            for (var each : sent)
                renamed.publisher()
                        .publish(
                                each.data(), PublishOptions.none().id(each.id()).time(each.time()));
            Harbour.publish(renamed, 150, 160, 10);

            peer.awaitEachOnceInOrder(160, 10);
        }

        @Test
        void accepted_messages_follow_their_renamed_queue() {
            var old = harbour.start(harbour.noting(harbour.queue));
            old.accept(harbour.queue, AcceptTest.loaded(0, 1));
            await().until(() -> harbour.effects().size() == 1);
            old.stopConsuming();
            old.accept(harbour.queue, AcceptTest.loaded(1, 1));
            await().until(() -> harbour.count("outbox") == 0);
            old.close();
            old.accept(harbour.queue, AcceptTest.loaded(2, 1));

            var queue = harbour.name + ".renamed";
            var renamed = harbour.start(harbour.noting(queue).formerly(harbour.queue));
            for (int number : List.of(0, 3)) renamed.accept(queue, AcceptTest.loaded(number, 1));

            await().until(() -> harbour.effects().size() >= 4);
            assertThat(harbour.effects()).containsExactly(0, 1, 2, 3);
        }
    }
}
