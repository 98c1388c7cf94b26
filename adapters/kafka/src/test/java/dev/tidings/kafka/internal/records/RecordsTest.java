package dev.tidings.kafka.internal.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.tidings.AttributeRules;
import dev.tidings.MessageProperties;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordsTest {
    private static final byte[] BODY = bytes("{\"id\":7}");
    private static final String ENVELOPE = "{\"schema\":{\"type\":\"string\",\"optional\":true},\"payload\":";
    private static final MessageProperties PROPERTIES = new MessageProperties(
            "application/json",
            "identity",
            "m-1",
            "c-1",
            "replies",
            "order.placed",
            "orders",
            Instant.ofEpochMilli(5),
            Map.of("cloudEvents_id", "m-1", "cloudEvents_type", "order.placed", "attempts", 3));

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static ProducerRecord<byte[], byte[]> written(MessageProperties properties, @Nullable String subject) {
        return Records.outgoing(new OutgoingMessage("orders", "placed", properties, BODY), subject, "orders", 6, null);
    }

    private static IncomingMessage read(String topic, byte @Nullable [] key, byte @Nullable [] value, Headers headers) {
        var record = new ConsumerRecord<byte[], byte[]>(topic, 2, 9, key, value);
        for (var header : headers) record.headers().add(header);
        return Records.incoming(record, Records.routingKey(record), "billing", topic, "T");
    }

    private static @Nullable String subjectOf(byte @Nullable [] key) {
        return read("orders", key, BODY, new RecordHeaders()).properties().text("kafka-key");
    }

    private static String bodyOf(String value) {
        return new String(
                read("orders", null, bytes(value), new RecordHeaders()).body(), UTF_8);
    }

    private static MessageProperties withKeyType(String type) {
        return PROPERTIES.headers(Map.of("kafka-key-type", type));
    }

    @Test
    void a_message_reads_back_equal() {
        var record = written(PROPERTIES, "7");

        var message = read("orders", record.key(), record.value(), record.headers());

        assertThat(record.key()).isEqualTo(bytes("7"));
        assertThat(record.headers().lastHeader("ce_id").value()).isEqualTo(bytes("m-1"));
        assertThat(message.properties()).isEqualTo(PROPERTIES);
        assertThat(message.routingKey()).isEqualTo("placed");
        assertThat(message.body()).isEqualTo(BODY);
    }

    @Test
    void headers_that_were_copied_to_another_value_name_neither_its_route_nor_its_identity() {
        for (var topic : List.of("orders", "invoices"))
            for (var value : Arrays.asList(bytes("{}"), null)) {
                var message = read(topic, null, value, written(PROPERTIES, "7").headers());

                assertThat(message.routingKey()).isEqualTo(topic);
                assertThat(message.properties().messageId()).isEqualTo("T:2:9");
                assertThat(message.properties().replyTo()).isNull();
                assertThat(message.properties().headers()).doesNotContainKeys("cloudEvents_id", "cloudEvents_type");
            }
    }

    @Test
    void a_mirrored_record_and_one_with_an_id_of_its_own_keep_their_attributes() {
        var headers = written(PROPERTIES, "7").headers();

        assertThat(read("eu.orders", null, BODY, headers).properties().text("cloudEvents_id"))
                .isEqualTo("m-1");
        headers.add("ce_id", bytes("m-2"));
        assertThat(read("orders", null, bytes("{}"), headers).properties().text("cloudEvents_id"))
                .isEqualTo("m-2");
    }

    @Test
    void the_last_header_of_a_name_counts_and_none_stands_in_for_the_key() {
        var binary = HeaderValues.write(7);
        var headers = new RecordHeaders()
                .add("twice", bytes("a"))
                .add("twice", bytes("b"))
                .add("cleared", bytes("a"))
                .add("cleared", null)
                .add("tidings-route", null)
                .add("binary", binary)
                .add("kafka-key", bytes("7"))
                .add("kafka-tombstone", bytes("true"));

        assertThat(read("orders", null, BODY, headers).properties().headers())
                .containsOnlyKeys("twice", "binary", "tidings-position")
                .containsEntry("twice", "b")
                .containsEntry("binary", binary);
    }

    @Test
    void a_type_can_have_numbers_as_keys() {
        var record = written(withKeyType("long"), "258");

        assertThat(record.key()).containsExactly(0, 0, 0, 0, 0, 0, 1, 2);
        assertThat(record.headers().lastHeader("kafka-key-type")).isNull();
        assertThat(subjectOf(record.key())).isEqualTo("258");
        assertThat(subjectOf(written(withKeyType("int"), "-3").key())).isEqualTo("-3");
        assertThat(written(withKeyType("long"), null).key()).isNull();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> written(withKeyType("long"), "ada"))
                .withMessageNotContaining("ada");
        assertThatIllegalArgumentException().isThrownBy(() -> written(withKeyType("uuid"), "7"));
    }

    @Test
    void the_keys_of_the_topic_win_over_those_of_a_waiting_message() {
        for (var properties : List.of(PROPERTIES, withKeyType("int"), withKeyType("text"))) {
            var message = new OutgoingMessage("orders", "placed", properties, BODY);

            assertThat(Records.outgoing(message, "258", "orders", 6, "long").key())
                    .containsExactly(0, 0, 0, 0, 0, 0, 1, 2);
            assertThat(Records.outgoing(message, "ada", "orders", 6, "long").key())
                    .isEqualTo(bytes("ada"));
            assertThat(Records.outgoing(message, "258", "orders", 6, "text").key())
                    .isEqualTo(bytes("258"));
        }
    }

    @Test
    void each_key_but_an_empty_one_becomes_a_subject() {
        assertThat(subjectOf(null)).isNull();
        assertThat(subjectOf(new byte[0])).isNull();
        assertThat(subjectOf(bytes(ENVELOPE + "null}"))).isNull();
        for (var key : List.of("zoë", "\"zoë\"", ENVELOPE + "\"zoë\"}"))
            assertThat(subjectOf(bytes(key))).isEqualTo("zoë");
        var random = new Random(1);
        for (int length = 1; length < 300; length++) {
            var key = new byte[length];
            random.nextBytes(key);
            assertThat(subjectOf(key)).matches(AttributeRules::isSubject);
        }
    }

    @Test
    void only_the_whole_wrappers_of_kafka_connect_are_removed() {
        var quoted = "\"{\\n\\\"a\\\":\\\"\\u00eb},\\\\\\\\\\\"}\"";
        for (var wrapped : List.of(quoted, ENVELOPE + quoted + "}")) {
            assertThat(bodyOf(wrapped)).isEqualTo("{\n\"a\":\"ë},\\\\\"}");
            for (int end = 0; end < wrapped.length(); end++)
                assertThat(bodyOf(wrapped.substring(0, end))).isEqualTo(wrapped.substring(0, end));
        }
        assertThat(List.of(
                        "\"text\"",
                        "\"{\\x\"",
                        "\"{\\u12\"",
                        "\"{\\ud800\"",
                        "{\"schema\":\"v1\",\"payload\":{}}",
                        ENVELOPE + "{},\"id\":7}"))
                .allSatisfy(other -> assertThat(bodyOf(other)).isEqualTo(other));
    }
}
