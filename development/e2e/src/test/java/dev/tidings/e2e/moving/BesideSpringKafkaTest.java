package dev.tidings.e2e.moving;

import static dev.tidings.Place.field;
import static dev.tidings.Place.header;
import static dev.tidings.Place.messageId;
import static org.assertj.core.api.Assertions.assertThat;

import com.acme.Gift;
import com.acme.Order;
import dev.tidings.EventClass;
import dev.tidings.Message;
import dev.tidings.RawData;
import dev.tidings.Subscription;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.JsonKafkaHeaderMapper;
import org.springframework.kafka.support.serializer.JacksonJsonDeserializer;
import org.springframework.kafka.support.serializer.JacksonJsonSerializer;
import org.springframework.messaging.MessageHeaders;
import org.springframework.util.MimeTypeUtils;

/** Tidings and Spring Kafka's template, serializers and header mapper on one topic. */
@Tag("faults")
class BesideSpringKafkaTest {

    private static final Order ORDER = new Order(7, new BigDecimal("9.90"));
    private static final Gift GIFT = new Gift(7, "zoë@example.org");

    @RegisterExtension
    final SharedTopic topic = new SharedTopic(3);

    private Subscription byClass() {
        return topic.subscription()
                .typeFrom(header("__TypeId__"))
                .idFrom(messageId())
                .subjectFrom(header("kafka-key"))
                .ordered();
    }

    private static <K> void send(Serializer<K> keys, ProducerRecord<K, Object> record) {
        var producers =
                new DefaultKafkaProducerFactory<K, Object>(SharedTopic.settings(), keys, new JacksonJsonSerializer<>());
        try {
            new KafkaTemplate<>(producers).send(record).join();
        } finally {
            producers.destroy();
        }
    }

    @Test
    void both_read_each_other_and_agree_on_the_partition_of_a_text() {
        exchange(topic.orders(), String::valueOf, new StringSerializer(), new StringDeserializer());
    }

    @Test
    void both_read_each_other_and_agree_on_the_partition_of_a_long() {
        exchange(
                topic.orders().header("kafka-key-type", "long"),
                id -> id,
                new LongSerializer(),
                new LongDeserializer());
    }

    private <K> void exchange(
            EventClass<Order> type, Function<Long, K> keyOf, Serializer<K> writer, Deserializer<K> reader) {
        var tidings = topic.start(application -> application
                .event(type.subject(Order::customerId))
                .subscribe(byClass().on(Order.class, topic.handler())));

        for (long id = 1; id <= 5; id++) {
            var order = new Order(id, ORDER.total());
            send(writer, new ProducerRecord<>(topic.name(), keyOf.apply(id), order));
            tidings.inTransaction(tx -> tx.publish(order));
            for (var message : List.of(topic.next(), topic.next())) {
                assertThat(message.data()).isEqualTo(order);
                assertThat(message.subject()).isEqualTo(Long.toString(id));
            }
        }

        var records = topic.records(10, reader, new JacksonJsonDeserializer<Order>().trustedPackages("com.acme"));
        assertThat(records)
                .allSatisfy(each -> assertThat(each.key())
                        .isEqualTo(keyOf.apply(each.value().customerId())));
        assertThat(records.stream()
                        .map(each -> List.of(each.value(), each.partition()))
                        .distinct())
                .hasSize(5);
    }

    @Test
    void a_message_without_a_subject_does_not_fail_a_reader_of_long_keys() {
        var tidings =
                topic.start(application -> application.event(topic.orders().header("kafka-key-type", "long")));

        tidings.inTransaction(tx -> tx.publish(ORDER));

        assertThat(topic.records(1, new LongDeserializer(), new StringDeserializer())
                        .getFirst()
                        .key())
                .isNull();
    }

    @Test
    void a_record_with_the_headers_of_its_cause_is_a_message_of_its_own() {
        var tidings = topic.start(application -> application
                .event(topic.orders())
                .event(EventClass.of(Gift.class, "order.gift-added").exchange(topic.name()))
                .subscribe(byClass().on(Gift.class, topic.handler())));
        tidings.inTransaction(tx -> tx.publish(ORDER));
        var cause = topic.records(1, new StringDeserializer(), new StringDeserializer())
                .getFirst();
        var effect = new ProducerRecord<String, Object>(topic.name(), "7", GIFT);
        var mapper = new JsonKafkaHeaderMapper();
        var headers = new HashMap<String, Object>();
        mapper.toHeaders(cause.headers(), headers);
        mapper.fromHeaders(new MessageHeaders(headers), effect.headers());

        send(new StringSerializer(), effect);

        assertThat(effect.headers().lastHeader("ce_id"))
                .isEqualTo(cause.headers().lastHeader("ce_id"));
        assertThat(topic.next().data()).isEqualTo(GIFT);
    }

    @Test
    @SuppressWarnings("removal") // the mapper for Jackson 2, which Spring Boot 3 uses
    void attributes_that_the_header_mapper_writes_as_json_are_read() {
        topic.read(topic.subscription().on(Order.class, topic.handler()));
        var encoding = new JsonKafkaHeaderMapper();
        encoding.setEncodeStrings(true);
        var source = URI.create("https://acme.example/orders");
        var time = Instant.now();

        for (var mapper : List.of(
                new JsonKafkaHeaderMapper(),
                encoding,
                new org.springframework.kafka.support.DefaultKafkaHeaderMapper())) {
            var id = UUID.randomUUID();
            var record = new ProducerRecord<String, Object>(topic.name(), "7", ORDER);
            var attributes = Map.<String, Object>of(
                    "ce_specversion",
                    "1.0",
                    "ce_id",
                    id,
                    "ce_source",
                    source,
                    "ce_type",
                    "order.placed",
                    "ce_subject",
                    "\"7\"",
                    "ce_time",
                    time.atOffset(ZoneOffset.UTC),
                    "content-type",
                    MimeTypeUtils.APPLICATION_JSON);
            mapper.fromHeaders(new MessageHeaders(attributes), record.headers());
            send(new StringSerializer(), record);

            assertThat(topic.next())
                    .extracting(Message::id, Message::source, Message::subject, Message::time, Message::data)
                    .containsExactly(id.toString(), source, "\"7\"", time, ORDER);
        }
    }

    @Test
    void a_pattern_takes_the_other_classes_of_a_topic_even_without_the_field_of_the_id() {
        topic.read(byClass().idFrom(field("id")).onPattern(topic.name(), "com.acme.*", topic.handler()));

        send(new StringSerializer(), new ProducerRecord<>(topic.name(), "7", GIFT));

        assertThat(topic.next().data())
                .isEqualTo(
                        new RawData(topic.name(), "com.acme.Gift", "{\"customerId\":7,\"email\":\"zoë@example.org\"}"));
    }
}
