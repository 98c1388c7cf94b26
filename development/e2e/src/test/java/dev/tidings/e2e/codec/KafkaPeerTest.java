package dev.tidings.e2e.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Any;
import com.google.protobuf.Int32Value;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import dev.tidings.Codec;
import dev.tidings.EventClass;
import dev.tidings.Place;
import dev.tidings.Subscription;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.Warnings;
import dev.tidings.e2e.change.Transport;
import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.testkit.Patience;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The peer is Kafka's own client. */
@Tag("faults")
class KafkaPeerTest {

    @RegisterExtension
    final Depot depot = new Depot(Transport.KAFKA);

    @RegisterExtension
    final Warnings warnings = new Warnings();

    private final Map<String, Object> client = Map.of("bootstrap.servers", SharedKafka.servers());

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void records_have_the_key_the_partition_the_bytes_and_the_headers_of_the_peers(boolean isIdInHeader) {
        depot.settings.put("apicurio.registry.headers.enabled", String.valueOf(isIdInHeader));
        var tidings = depot.start(depot.bare().event(depot.parcelClass()).subscribe(ofPeer(depot.notingParcels())));
        var serializer = depot.serializer();

        Depot.publish(tidings, Depot.parcels(0, 12, 12));
        depot.awaitEachOnceInOrder(12, 12);
        for (int number = 0; number < 12; number++) send(serializer, "van-" + number, new Parcel(number, 12));

        var records = read(24);
        for (int number = 0; number < 12; number++) {
            var key = "van-" + number;
            var pair = records.stream().filter(each -> each.key().equals(key)).toList();
            var ours = pair.getFirst();
            var theirs = pair.getLast();
            assertThat(pair).hasSize(2);
            assertThat(ours.partition()).isEqualTo(theirs.partition());
            assertThat(ours.value()).isEqualTo(theirs.value());
            assertThat(theirs.headers().toArray().length > 0).isEqualTo(isIdInHeader);
            theirs.headers().forEach(header -> assertThat(ours.headers()).contains(header));
            assertThat(depot.deserializer().deserialize(depot.name, ours.headers(), ours.value()))
                    .hasToString(new Parcel(number, 12).toString());
        }
        await().until(() -> depot.parcels.size() == 24);
    }

    @Test
    void an_older_and_a_newer_schema_are_read_in_order() {
        depot.start(depot.bare().event(depot.parcelClass()).subscribe(ofPeer(depot.notingParcels())));

        send(depot.serializer(), "van-0", generic(Parcel.OLDER, "van-0", 0));
        send(depot.serializer(), "van-0", generic(Parcel.NEWER, "van-0", 1, true, "glass"));

        depot.awaitEachOnceInOrder(2, 1);
        assertThat(depot.parcels).map(each -> each.getNote().toString()).containsExactly("none", "glass");
    }

    @Test
    void a_foreign_body_names_its_cause_and_holds_up_only_its_key() {
        var tidings = depot.start(depot.bare().event(depot.parcelClass()).subscribe(ofPeer(depot.notingParcels())));

        send(new StringSerializer(), "van-7", "{\"van\":\"van-7\"}");
        send(depot.serializer(), "van-7", new Parcel(7, 8));
        send(depot.serializer(), "van-0", new Parcel(0, 8));

        var letter = depot.afterAnHour(tidings);
        assertThat(letter.letter().failure().detail()).contains("cannot read the body");
        assertThat(letter.body()).asString().isEqualTo("{\"van\":\"van-7\"}");
        await().until(() -> depot.count("unhandled where state = 'BEHIND'") == 1);
        depot.awaitEachOnceInOrder(1, 8);
    }

    @Test
    void a_record_is_not_taken_for_the_only_handled_type_if_its_topic_has_another() {
        var scans = depot.subscription()
                .on(
                        Int32Value.class,
                        (message, tx) -> depot.scans.add(message.data().getValue()));
        var tidings = depot.start(depot.builder().subscribe(ofPeer(scans)));

        send(new ByteArraySerializer(), "van-4", Int32Value.of(4).toByteArray());

        assertThat(Depot.deadLetter(tidings).letter().failure().detail())
                .contains("type-from: constant:parcel.scanned");
        assertThat(depot.scans).isEmpty();
    }

    private final Codec<Message> packed = Codec.of(event -> Any.pack(event).toByteArray(), body -> {
        var any = Any.parseFrom(body);
        return any.is(Int32Value.class) ? any.unpack(Int32Value.class) : any.unpack(StringValue.class);
    });

    private EventClass<Message> parent() {
        return EventClass.of(Message.class, "depot.any")
                .exchange(depot.name)
                .routingKey("#")
                .codec(packed);
    }

    private Subscription withParent(List<String> seen) {
        return ofPeer(depot.subscription()
                .on(Message.class, (message, tx) -> seen.add("other"))
                .on(
                        Int32Value.class,
                        (message, tx) -> seen.add("scan " + message.data().getValue())));
    }

    @Test
    void the_decoded_class_chooses_the_handler_also_after_the_peer_has_moved_to_tidings() {
        var seen = new CopyOnWriteArrayList<String>();
        var tidings = depot.start(depot.bare()
                .event(parent())
                .event(depot.scanClass().codec(packed))
                .subscribe(withParent(seen)));
        send(new ByteArraySerializer(), "van-0", Any.pack(Int32Value.of(4)).toByteArray());
        send(new ByteArraySerializer(), "van-0", Any.pack(StringValue.of("a")).toByteArray());
        var moved = depot.start(depot.bare()
                .event(underOwnName(Int32Value.class, "their.scan"))
                .event(underOwnName(StringValue.class, "their.text")));

        Depot.publish(moved, Int32Value.of(5), StringValue.of("b"));

        await().until(() -> seen.size() == 4);
        assertThat(seen).containsExactly("scan 4", "other", "scan 5", "other");
        assertThatThrownBy(() -> Depot.publish(tidings, StringValue.of("undeclared")))
                .hasMessageContaining("depot.any");
    }

    private <T extends Message> EventClass<T> underOwnName(Class<T> type, String name) {
        return EventClass.of(type, name)
                .exchange(depot.name)
                .subject(event -> "van-0")
                .codec(packed);
    }

    @Test
    void a_parent_and_the_handlers_of_other_topics_keep_to_their_own_topics() {
        var seen = new CopyOnWriteArrayList<String>();
        var tidings = depot.start(depot.bare()
                .event(parent())
                .event(depot.scanClass().exchange(depot.name + "_scans").codec(packed))
                .event(underOwnName(StringValue.class, "own.text").exchange(depot.name + "_out"))
                .subscribe(withParent(seen).concurrency(1)));

        send(new ByteArraySerializer(), "van-0", Any.pack(Int32Value.of(4)).toByteArray());

        await().until(() -> seen.size() == 1 && depot.count("service_binding") > 0);
        assertThat(seen).containsExactly("other");
        assertThat(depot.count("service_binding where type = 'own.text'")).isZero();
        assertThat(tidings.troubles()).isEmpty();
    }

    @Test
    void a_queue_warns_if_it_skips_the_records_of_a_peer_that_has_moved_under_another_name() {
        depot.start(depot.bare().event(depot.parcelClass()).subscribe(ofPeer(depot.notingParcels())));
        send(depot.serializer(), "van-0", new Parcel(0, 1));
        depot.awaitEachOnceInOrder(1, 1);

        Depot.publish(
                depot.start(depot.bare().event(underOwnName(StringValue.class, "their.text"))), StringValue.of("a"));

        await().until(() -> warnings.lines().toString().contains("key=their.text"));
    }

    @Test
    void equal_bytes_of_another_schema_with_copied_headers_are_no_duplicate() {
        depot.settings.put("apicurio.registry.headers.enabled", "true");
        var tidings = depot.start(depot.bare().event(depot.parcelClass()).subscribe(ofPeer(depot.notingParcels())));
        Depot.publish(tidings, new Parcel(0, 1));
        var first = read(1).getFirst();
        var other = new RecordHeaders(first.headers().toArray());
        var sameShape = new Schema.Parser().parse(Parcel.SCHEMA$.toString().replace("none", "other"));
        var body =
                depot.serializer().serialize(depot.name, other, generic(sameShape, "van-0", 0, "for Zoë", List.of(7L)));
        assertThat(body).isEqualTo(first.value());

        send(new ProducerRecord<>(depot.name, null, "van-0", body, other));

        await().until(() -> depot.parcels.size() == 2);
    }

    record Note(String text) {}

    @Test
    void neither_a_tombstone_nor_an_empty_json_becomes_an_empty_event() {
        var notes = depot.name + "_notes";
        var tidings = depot.start(depot.bare()
                .event(depot.scanClass())
                .event(EventClass.of(Note.class, "note.made").exchange(notes))
                .subscribe(ofPeer(depot.subscription()
                        .on(Note.class, (message, tx) -> {})
                        .on(Int32Value.class, (message, tx) -> {}))));
        var tombstone = new ProducerRecord<String, byte[]>(depot.name, "van-0", null);
        Map.of("specversion", "1.0", "id", "1", "source", "urn:a", "type", "parcel.scanned")
                .forEach((name, value) -> tombstone.headers().add("ce_" + name, value.getBytes(UTF_8)));

        send(tombstone);
        send(new ProducerRecord<>(notes, "van-1", new byte[0]));

        await().until(() -> tidings.deadLetters().count(UnhandledFilter.ALL) == 2);
    }

    @Test
    void a_body_that_only_begins_like_quoted_json_keeps_its_bytes() {
        var body = ("\"{" + "a".repeat(123) + "(\"").getBytes(UTF_8);
        var seen = new CopyOnWriteArrayList<Integer>();
        depot.start(depot.bare()
                .event(depot.scanClass().codec(Codec.of(Int32Value::toByteArray, bytes -> Int32Value.of(bytes.length))))
                .subscribe(ofPeer(depot.subscription()
                        .on(
                                Int32Value.class,
                                (message, tx) -> seen.add(message.data().getValue())))));

        send(new ByteArraySerializer(), "van-0", body);

        await().until(() -> !seen.isEmpty());
        assertThat(seen).containsExactly(body.length);
    }

    private static Subscription ofPeer(Subscription subscription) {
        return subscription
                .typeFrom(Place.routingKey())
                .idFrom(Place.messageId())
                .subjectFrom(Place.header("kafka-key"));
    }

    private static GenericData.Record generic(Schema schema, Object... values) {
        var record = new GenericData.Record(schema);
        for (int i = 0; i < values.length; i++) record.put(i, values[i]);
        return record;
    }

    private <V> void send(Serializer<V> serializer, String key, V value) {
        var headers = new RecordHeaders();
        var body = serializer.serialize(depot.name, headers, value);
        send(new ProducerRecord<>(depot.name, null, key, body, headers));
    }

    private void send(ProducerRecord<String, byte[]> record) {
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new ByteArraySerializer())) {
            assertThat(producer.send(record)).succeedsWithin(Patience.OF_CONTRACTS);
        }
    }

    private List<ConsumerRecord<String, byte[]>> read(int count) {
        var records = new ArrayList<ConsumerRecord<String, byte[]>>();
        try (var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(consumer.partitionsFor(depot.name).stream()
                    .map(each -> new TopicPartition(depot.name, each.partition()))
                    .toList());
            consumer.seekToBeginning(consumer.assignment());
            await().until(() -> {
                consumer.poll(Duration.ofMillis(50)).forEach(records::add);
                return records.size() == count;
            });
        }
        return records;
    }
}
