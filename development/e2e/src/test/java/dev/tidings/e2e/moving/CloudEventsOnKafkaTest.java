package dev.tidings.e2e.moving;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.acme.Order;
import dev.tidings.BinaryMode;
import dev.tidings.EventType;
import dev.tidings.Subject;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.jackson.JsonFormat;
import io.cloudevents.kafka.CloudEventDeserializer;
import io.cloudevents.kafka.KafkaMessageFactory;
import java.math.BigDecimal;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tidings and the CloudEvents SDK on one topic. */
@Tag("faults")
class CloudEventsOnKafkaTest {

    @EventType(value = "parcel.sent", exchange = "parcels-for-the-sdk")
    record Sent(@Subject String id) {}

    @EventType(value = "parcel.lost", exchange = "parcels-for-the-sdk")
    @BinaryMode
    record Lost(@Subject String id) {}

    @RegisterExtension
    final SharedTopic topic = new SharedTopic(1);

    @RegisterExtension
    final SharedTopic parcels = new SharedTopic("parcels-for-the-sdk", 1);

    private void send(boolean isBinary, String key, String id) throws Exception {
        var event = CloudEventBuilder.v1()
                .withId(id)
                .withSource(URI.create("urn:acme:orders"))
                .withType("order.placed")
                .withExtension("tenant", "acme")
                .withData("application/json", "{\"customerId\":7,\"total\":10}".getBytes(UTF_8))
                .build();
        var writer = KafkaMessageFactory.createWriter(topic.name(), key.getBytes(UTF_8));
        topic.send(isBinary ? writer.writeBinary(event) : writer.writeStructured(event, new JsonFormat()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void events_without_a_subject_take_effect_once_in_the_order_of_their_key(boolean isBinary) throws Exception {
        var fails = new AtomicBoolean(true);
        var tidings = topic.read(topic.subscription().ordered().on(Order.class, (message, tx) -> {
            if (message.id().equals("a-1") && fails.get()) throw new IllegalStateException("no room");
            topic.<Order>handler().on(message, tx);
        }));

        for (var id : List.of("a-1", "a-2", "b-1", "b-1", "b-2")) send(isBinary, id.substring(0, 1), id);

        var other = topic.next();
        assertThat(other.id()).isEqualTo("b-1");
        assertThat(other.subject()).isEqualTo("b");
        assertThat(other.source()).hasToString("urn:acme:orders");
        assertThat(other.extensions()).containsEntry("tenant", "acme");
        assertThat(other.data()).isEqualTo(new Order(7, BigDecimal.TEN));
        assertThat(topic.next().id()).isEqualTo("b-2");
        fails.set(false);
        tidings.deadLetters()
                .replay(SharedTopic.deadLetters(tidings, 1).getFirst().id());
        assertThat(List.of(topic.next().id(), topic.next().id())).containsExactly("a-1", "a-2");
    }

    @Test
    void the_sdk_reads_both_modes() {
        var tidings = parcels.start(application -> application.types(Sent.class, Lost.class));

        tidings.inTransaction(tx -> {
            tx.publish(new Sent("p-1"));
            tx.publish(new Lost("p-1"));
        });

        var records = parcels.records(2, new StringDeserializer(), new CloudEventDeserializer());
        assertThat(records).map(each -> each.value().getType()).containsExactly("parcel.sent", "parcel.lost");
        for (var record : records) {
            var event = record.value();
            assertThat(event.getSubject()).isEqualTo("p-1").isEqualTo(record.key());
            assertThat(event.getSource()).hasToString("urn:test:reader");
            assertThat(event.getDataContentType()).isEqualTo("application/json");
            assertThat(requireNonNull(event.getData()).toBytes())
                    .asString(UTF_8)
                    .isEqualTo("{\"id\":\"p-1\"}");
        }
    }
}
