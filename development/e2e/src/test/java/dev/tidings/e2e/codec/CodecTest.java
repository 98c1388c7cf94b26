package dev.tidings.e2e.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Int32Value;
import dev.tidings.Codec;
import dev.tidings.ConfigurationException;
import dev.tidings.EventClass;
import dev.tidings.ForeignMessage;
import dev.tidings.ForwardedEvent;
import dev.tidings.Personal;
import dev.tidings.Place;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Upcaster;
import dev.tidings.contracts.AsyncApi;
import dev.tidings.contracts.Contract;
import dev.tidings.contracts.Readability;
import dev.tidings.e2e.change.Transport;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaCodec;
import dev.tidings.operations.failed.BinaryBody;
import dev.tidings.operations.failed.BodyText;
import dev.tidings.spi.MessageTypes;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Deserializer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("faults")
class CodecTest {

    @RegisterExtension
    final Depot depot = new Depot(Transport.POSTGRES);

    private void accept(Tidings tidings, String id, String van, byte[] body) {
        tidings.accept(
                depot.queue,
                ForeignMessage.of("urn:test:peer", id, "parcel.sent", body).subject(van));
    }

    private byte[] bodyOf(int number) {
        return depot.serializer().serialize(depot.name, new Parcel(number, 1));
    }

    @Test
    void a_handler_of_a_list_gets_decoded_events() {
        var tidings = depot.start(Subscription.of(depot.queue)
                .batched(10)
                .ordered()
                .onBatch(Parcel.class, (messages, tx) -> messages.forEach(each -> depot.parcels.add(each.data()))));

        Depot.publish(tidings, Depot.parcels(0, 30, 10));

        depot.awaitEachOnceInOrder(30, 10);
    }

    /** Like a generated class, it has no constructor that Jackson could call. */
    static final class Label {
        final String text;

        Label(String first, String second) {
            text = first + second;
        }
    }

    @Test
    void an_ordered_queue_decodes_a_message_only_when_it_is_next() {
        var decoded = new CopyOnWriteArrayList<String>();
        var labels = EventClass.of(Label.class, "label.printed")
                .subject(label -> label.text.substring(0, 1))
                .codec(Codec.of((Label label) -> label.text.getBytes(UTF_8), bytes -> {
                    decoded.add(new String(bytes, UTF_8));
                    return new Label(new String(bytes, UTF_8), "");
                }));
        var publisher = depot.start(depot.bare().event(labels));
        depot.start(depot.bare().event(labels).subscribe(depot.subscription().on(Label.class, (message, tx) -> {
            throw new IllegalStateException("no paper");
        })));
        Depot.publish(publisher, new Label("a", "1"));
        await().until(() -> depot.count("unhandled where state = 'DEAD'") == 1);

        Depot.publish(publisher, new Label("a", "2"));

        await().until(() -> depot.count("unhandled where state = 'BEHIND'") == 1);
        assertThat(decoded).contains("a1").doesNotContain("a2");
    }

    @Test
    void a_scheduled_event_and_an_event_without_any_byte_arrive() {
        var tidings = depot.start(depot.noting());

        tidings.inTransaction(tx -> tx.schedule(Duration.ofMillis(1), Int32Value.of(0)));

        await().until(() -> depot.scans.equals(List.of(0)));
    }

    @Test
    void a_deserializer_that_two_codecs_share_gets_one_call_at_a_time() throws Exception {
        var inside = new CountDownLatch(1);
        var release = new CompletableFuture<Boolean>();
        var calls = new AtomicInteger();
        Deserializer<Integer> shared = (topic, body) -> {
            int call = calls.incrementAndGet();
            inside.countDown();
            release.join();
            return call;
        };
        Function<Codec<Integer>, Thread> decoding = codec ->
                Thread.ofPlatform().daemon().start(new FutureTask<>(() -> codec.decode(new byte[1], "t", Map.of())));
        var unused = decoding.apply(KafkaCodec.of((topic, event) -> new byte[0], shared));
        inside.await();

        var second = decoding.apply(KafkaCodec.of((topic, event) -> new byte[0], shared));

        var waitedForTurn = new AtomicBoolean();
        while (calls.get() == 1 && !waitedForTurn.get())
            waitedForTurn.set(second.getState() == Thread.State.TIMED_WAITING);
        release.complete(true);
        assertThat(waitedForTurn).isTrue();
    }

    @Test
    void the_bridge_carries_the_bytes_and_the_headers_out_and_in() {
        depot.settings.put("apicurio.registry.headers.enabled", "true");
        var left = new CopyOnWriteArrayList<ForwardedEvent>();
        var tidings = depot.start(depot.builder()
                .subscribe(Subscription.of(depot.queue + ".out").forward(depot.name, "#", event -> {
                    left.add(event);
                    return completedFuture(null);
                })));
        Depot.publish(tidings, Depot.parcels(0, 2, 1));
        await().until(() -> left.size() == 2);
        var receiver = depot.start(depot.noting());

        var whole = ForeignMessage.cloudEvent(left.get(0).cloudEvent());
        var bare = ForeignMessage.of("urn:a", "1", "parcel.sent", left.get(1).bytes())
                .subject("van-0");
        for (var header : left.get(0).headers().entrySet()) {
            whole = whole.header(header.getKey(), header.getValue());
            bare = bare.header(header.getKey(), header.getValue());
        }
        receiver.accept(depot.queue, whole);
        receiver.accept(depot.queue, bare);

        depot.awaitEachOnceInOrder(2, 1);
    }

    @Test
    void an_accepted_message_keeps_the_bytes_of_its_headers() {
        byte[] schema = {0, (byte) 131};
        var seen = new CopyOnWriteArrayList<byte[]>();
        var labels = EventClass.of(Label.class, "label.printed").codec(new Codec<Label>() {
            @Override
            public byte[] encode(Label label, String topic, Map<String, byte[]> headers) {
                return new byte[0];
            }

            @Override
            public Label decode(byte[] body, String topic, Map<String, byte[]> headers) {
                seen.add(headers.getOrDefault("schema", new byte[0]));
                return new Label(topic, "");
            }
        });
        var tidings = depot.start(
                depot.bare().event(labels).subscribe(depot.subscription().on(Label.class, (message, tx) -> {})));

        tidings.accept(
                depot.queue,
                ForeignMessage.of("urn:a", "1", "label.printed", "x").binaryHeader("schema", schema));

        await().until(() -> !seen.isEmpty());
        assertThat(seen.getFirst()).isEqualTo(schema);
    }

    @Nested
    class DeadLetters {

        @Test
        void a_cut_body_waits_and_then_becomes_a_dead_letter_with_its_bytes_and_a_preview() {
            var tidings = depot.start(depot.noting());
            var cut = Arrays.copyOf(bodyOf(0), 14);

            accept(tidings, "cut", "van-0", cut);
            accept(tidings, "next", "van-0", bodyOf(1));

            await().until(() -> depot.count("unhandled where state = 'RETRY' and reason = 'undecodable'") == 1);
            var letter = depot.afterAnHour(tidings);
            assertThat(depot.parcels).isEmpty();
            assertThat(letter.body()).isEqualTo(cut);
            assertThat(letter.letter().failure().detail()).contains("parcel.sent cannot read the body");
            assertThat(BinaryBody.preview(letter.body(), letter.properties())).contains("Schema id: 1", "\"van-0\"");
            assertThatThrownBy(() -> BodyText.body("{}", letter.properties()))
                    .hasMessageContaining("cannot be edited as text");
        }

        @Test
        void an_unknown_schema_is_named() {
            var tidings = depot.start(depot.noting());

            accept(tidings, "foreign", "van-0", new byte[] {0, 0, 0, 0, 42, 1});

            await().until(() -> depot.count("unhandled where detail like '%No artifact with ID 42%'") == 1);
        }

        @Test
        void a_replay_gives_the_handler_the_same_event() {
            depot.settings.put("apicurio.registry.headers.enabled", "true");
            var isMended = new AtomicBoolean();
            var tidings = depot.start(depot.subscription().on(Parcel.class, (message, tx) -> {
                if (!isMended.get()) throw new IOException("the van is full");
                depot.parcels.add(message.data());
            }));
            Depot.publish(tidings, Depot.parcels(0, 3, 1));
            var letter = Depot.deadLetter(tidings);
            assertThat(BinaryBody.preview(letter.body(), letter.properties())).contains("Schema id: 1, from apicurio");

            isMended.set(true);
            tidings.deadLetters().replay(letter.letter().id());

            depot.awaitEachOnceInOrder(3, 1);
        }

        @Test
        void json_of_an_earlier_publisher_is_never_given_to_the_codec() {
            var tidings = depot.start(depot.noting());
            var earlier = depot.start(depot.bare()
                    .event(EventClass.of(Note.class, "parcel.scanned").exchange(depot.name)));

            Depot.publish(earlier, new Note("a"));

            assertThat(Depot.deadLetter(tidings).letter().failure().detail()).contains("the body is JSON");
        }

        @Test
        void a_subscriber_without_the_codec_says_so() {
            var tidings = depot.start(depot.bare()
                    .event(EventClass.of(Note.class, "parcel.scanned").exchange(depot.name))
                    .subscribe(depot.subscription().on(Note.class, (message, tx) -> {})));

            Depot.publish(depot.start(depot.builder()), Int32Value.of(0));

            assertThat(Depot.deadLetter(tidings).letter().failure().detail()).contains("Declare the codec");
        }

        @Test
        void a_deserializer_that_returns_generic_records_is_told_what_to_change() {
            depot.settings.remove("apicurio.registry.use-specific-avro-reader");
            var tidings = depot.start(depot.noting());

            Depot.publish(tidings, new Parcel(0, 1));

            await().until(() -> depot.count("unhandled where detail like '%Let it read generated classes%'") == 1);
        }
    }

    record Note(String text) {}

    record Secret(@Personal String text) {}

    @Nested
    class Refusals {

        @Test
        void personal_data_is_refused_at_the_start() {
            var declared = EventClass.of(Secret.class, "secret.told")
                    .codec(Codec.of((Secret secret) -> new byte[0], bytes -> new Secret("")));

            assertThatThrownBy(() -> depot.start(depot.bare().event(declared)))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("@Personal");
        }

        @Test
        void an_upcaster_is_refused_at_the_start() {
            var format = CloudEventsJson.format().upcasting(List.of(Upcaster.to("parcel.sent", "1.1.0", data -> {})));

            assertThatThrownBy(() -> depot.start(depot.builder().format(format)))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("parcel.sent has a codec and an upcaster");
        }

        @Test
        void a_rule_that_names_a_field_is_refused_at_the_start() {
            var subscription = depot.noting()
                    .typeFrom(Place.routingKey())
                    .idFrom(Place.field("number"))
                    .subjectFrom(Place.header("van"));

            assertThatThrownBy(() -> depot.start(subscription))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("cannot read a field of its body");
        }

        @Test
        void a_header_that_cannot_travel_fails_the_publish() {
            var tidings = depot.start(depot.bare().event(depot.scanClass().codec(new Codec<Int32Value>() {
                @Override
                public byte[] encode(Int32Value event, String exchange, Map<String, byte[]> headers) {
                    headers.put("ce_id", new byte[] {1});
                    return event.toByteArray();
                }

                @Override
                public Int32Value decode(byte[] body, String exchange, Map<String, byte[]> headers) throws IOException {
                    return Int32Value.parseFrom(body);
                }
            })));

            assertThatThrownBy(() -> Depot.publish(tidings, Int32Value.of(1))).hasMessageContaining("'ce_id'");
        }

        @Test
        void an_accepted_message_needs_its_subject_on_an_ordered_queue() {
            var tidings = depot.start(depot.noting());

            assertThatThrownBy(() ->
                            tidings.accept(depot.queue, ForeignMessage.of("urn:a", "1", "parcel.sent", bodyOf(0))))
                    .hasMessageContaining("Call subject(…)");
        }

        @Test
        void a_contract_is_never_green_and_describes_bytes() {
            var type = MessageTypes.declaring(List.of(depot.scanClass()), text -> text)
                    .all()
                    .iterator()
                    .next();
            var contract = Contract.of(type, CloudEventsJson.format());

            assertThat(List.of(Readability.of(contract, contract), Readability.of(contract, "")))
                    .allSatisfy(each -> assertThat(each.toString()).contains("Unknown", "not checked"));
            assertThat(AsyncApi.document("depot", "1", List.of(contract)))
                    .contains("application/octet-stream", "\"binary\"")
                    .doesNotContain("\"application/json\"");
        }
    }
}
