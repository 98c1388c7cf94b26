package dev.tidings.e2e.moving;

import static dev.tidings.Place.header;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.acme.Gift;
import dev.tidings.EventClass;
import dev.tidings.RawData;
import io.debezium.converters.CloudEventsConverter;
import io.debezium.data.Envelope;
import io.debezium.data.Json;
import io.debezium.transforms.outbox.EventRouter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Reads the records that Debezium's outbox router and Kafka Connect's converters make of an inserted row. */
@Tag("faults")
class DebeziumOutboxTest {

    private static final Schema ROW = SchemaBuilder.struct()
            .optional()
            .field("id", Schema.STRING_SCHEMA)
            .field("aggregatetype", Schema.STRING_SCHEMA)
            .field("aggregateid", Schema.STRING_SCHEMA)
            .field("type", Schema.STRING_SCHEMA)
            .field("payload", Json.builder().optional().build())
            .build();
    private static final Schema SOURCE = SchemaBuilder.struct()
            .field("connector", Schema.STRING_SCHEMA)
            .field("name", Schema.STRING_SCHEMA)
            .field("db", Schema.OPTIONAL_STRING_SCHEMA)
            .field("ts_ms", Schema.INT64_SCHEMA)
            .build();
    private static final Envelope CHANGE = Envelope.defineSchema()
            .withName("shop.public.outbox.Envelope")
            .withRecord(ROW)
            .withSource(SOURCE)
            .build();
    private static final String PAYLOAD = """
        {"customerId": 7,
         "email": "\\"zoë},\\\\\\"@example.org"}""";

    @RegisterExtension
    final SharedTopic topic = new SharedTopic(1);

    @Test
    void each_form_of_the_json_converter_takes_effect_once() throws Exception {
        topic.start(application -> application
                .event(EventClass.of(Gift.class, "order.gift-added")
                        .exchange(topic.name())
                        .header("eventType", "GiftAdded"))
                .subscribe(topic.subscription()
                        .typeFrom(header("eventType"))
                        .idFrom(header("id"))
                        .subjectFrom(header("kafka-key"))
                        .ordered()
                        .on(Gift.class, topic.handler())
                        .onPattern(topic.name(), "kafka.tombstone", topic.handler())));

        for (boolean isExpanded : List.of(false, true))
            for (boolean hasSchema : List.of(false, true)) {
                var id = UUID.randomUUID().toString();
                for (int copy = 0; copy < 2; copy++) topic.send(converted(routed(id, PAYLOAD, isExpanded), hasSchema));
                topic.send(converted(routed(id + "-removal", null, isExpanded), hasSchema));

                var message = topic.next();
                assertThat(message.data()).isEqualTo(new Gift(7, "\"zoë},\\\"@example.org"));
                assertThat(message.id()).isEqualTo(id);
                var removal = topic.next();
                assertThat(removal.data()).isEqualTo(new RawData(topic.name(), "kafka.tombstone", "null"));
                assertThat(message.subject()).isEqualTo("c-7").isEqualTo(removal.subject());
            }
    }

    @Test
    void a_cloud_event_is_read_with_and_without_the_schema_of_its_data() throws Exception {
        topic.start(application -> application
                .event(EventClass.of(Gift.class, "order.gift-added").exchange(topic.name()))
                .subscribe(topic.subscription().on(Gift.class, topic.handler())));

        for (boolean hasSchema : List.of(false, true)) {
            var id = UUID.randomUUID().toString();
            topic.send(cloudEvent(routed(id, PAYLOAD, true), hasSchema));

            var message = topic.next();
            assertThat(message.data()).isEqualTo(new Gift(7, "\"zoë},\\\"@example.org"));
            assertThat(message.id()).isEqualTo(id);
        }
    }

    public record Wrapped(Gift payload) {}

    @Test
    void a_class_that_declares_the_payload_gets_the_envelope() throws Exception {
        topic.start(application -> application
                .event(EventClass.of(Wrapped.class, "order.gift-added").exchange(topic.name()))
                .subscribe(topic.subscription().on(Wrapped.class, topic.handler())));

        topic.send(cloudEvent(routed(UUID.randomUUID().toString(), PAYLOAD, true), true));

        assertThat(((Wrapped) topic.next().data()).payload().customerId()).isEqualTo(7);
    }

    /** In a connector, the transformation {@code HeaderFrom} adds these headers. */
    private static ProducerRecord<byte[], byte[]> cloudEvent(SourceRecord routed, boolean hasSchema) throws Exception {
        routed.headers()
                .addString("type", "order.gift-added")
                .addString("op", "c")
                .addStruct("source", source());
        var name = routed.topic();
        var headers = new RecordHeaders();
        try (var json = new JsonConverter();
                var events = new CloudEventsConverter()) {
            json.configure(Map.of("converter.type", "header"));
            for (var each : routed.headers())
                headers.add(each.key(), json.fromConnectHeader(name, each.key(), each.schema(), each.value()));
            events.configure(
                    Map.of(
                            "metadata.source",
                            "header,dataSchemaName:generate",
                            "extension.attributes.enable",
                            "false",
                            "json.schemas.enable",
                            Boolean.toString(hasSchema)),
                    false);
            var value = events.fromConnectData(name, headers, routed.valueSchema(), routed.value());
            assertThat(new String(value, UTF_8).contains("\"schema\":")).isEqualTo(hasSchema);
            return new ProducerRecord<>(name, null, "c-7".getBytes(UTF_8), value, headers);
        }
    }

    private static Struct source() {
        return new Struct(SOURCE)
                .put("connector", "postgresql")
                .put("name", "shop")
                .put("db", "shop")
                .put("ts_ms", System.currentTimeMillis());
    }

    private SourceRecord routed(String id, @Nullable String payload, boolean isExpanded) {
        var row = new Struct(ROW)
                .put("id", id)
                .put("aggregatetype", topic.name())
                .put("aggregateid", "c-7")
                .put("type", "GiftAdded")
                .put("payload", payload);
        var insert = CHANGE.create(row, source(), Instant.now());
        try (var router = new EventRouter<SourceRecord>()) {
            router.configure(Map.of(
                    "route.topic.replacement",
                    "${routedByValue}",
                    "route.tombstone.on.empty.payload",
                    "true",
                    "table.fields.additional.placement",
                    "type:header:eventType",
                    "table.expand.json.payload",
                    Boolean.toString(isExpanded)));
            return router.apply(new SourceRecord(Map.of(), Map.of(), "shop.public.outbox", CHANGE.schema(), insert));
        }
    }

    private static ProducerRecord<byte[], byte[]> converted(SourceRecord routed, boolean hasSchema) throws Exception {
        try (var json = new JsonConverter();
                var headers = new SimpleHeaderConverter()) {
            json.configure(Map.of("schemas.enable", hasSchema), false);
            var name = routed.topic();
            var record = new ProducerRecord<>(
                    name,
                    json.fromConnectData(name, routed.keySchema(), routed.key()),
                    json.fromConnectData(name, routed.valueSchema(), routed.value()));
            for (var each : routed.headers())
                record.headers()
                        .add(each.key(), headers.fromConnectHeader(name, each.key(), each.schema(), each.value()));
            return record;
        }
    }
}
