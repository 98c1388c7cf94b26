package dev.tidings.contracts;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.tidings.BinaryMode;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.json.CloudEventsJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class AsyncApiTest {

    record Line(String sku, int quantity) {}

    @EventType("order.placed")
    record OrderPlaced(@Subject String order, List<Line> lines) {}

    @CommandType("order.cancel")
    @BinaryMode(headers = {"__TypeId__=com.acme.CancelOrder", "kafka-key-type=long"})
    record CancelOrder(@Subject String order) implements Command<Cancelled> {}

    @EventType(value = "order.noted", exchange = "", routingKey = "notes")
    record Noted(String order) {}

    @ReplyType("order.cancelled")
    record Cancelled(String order) {}

    @Test
    void the_document_fits_the_published_schema(@TempDir Path directory) throws IOException {
        var contracts = ContractFolder.at(directory);
        contracts.accept(CloudEventsJson.format(), OrderPlaced.class, CancelOrder.class, Cancelled.class, Noted.class);
        try (var published = requireNonNull(getClass().getResourceAsStream("/asyncapi-3.0.0.json"))) {
            var schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                    .getSchema(new String(published.readAllBytes(), StandardCharsets.UTF_8));

            var document = AsyncApi.document("order-service", "1.0.0", contracts.latest());

            assertThat(schema.validate(document, InputFormat.JSON)).as(document).isEmpty();
            var onKafka = AsyncApi.document("order-service", "1.0.0", contracts.latest(), "kafka");
            assertThat(schema.validate(onKafka, InputFormat.JSON)).as(onKafka).isEmpty();
            var root = JsonMapper.shared().readTree(document);
            assertThat(root.at("/components/schemas").propertyNames())
                    .contains("OrderPlaced", "OrderPlaced_Line", "OrderPlacedMessage");
            assertThat(root.findValuesAsString("$ref"))
                    .isNotEmpty()
                    .allSatisfy(reference -> assertThat(
                                    root.at(reference.substring(1)).isMissingNode())
                            .as(reference)
                            .isFalse());
        }
    }

    @Test
    void on_kafka_it_names_topics_keys_and_the_headers_of_that_binding(@TempDir Path directory) {
        var contracts = ContractFolder.at(directory);
        contracts.accept(CloudEventsJson.format(), OrderPlaced.class, CancelOrder.class, Cancelled.class, Noted.class);

        var document = AsyncApi.document("orders", "1", contracts.latest(), "kafka");

        assertThat(document).contains("ce_type", "__TypeId__").doesNotContain("amqp", "cloudEvents_", "kafka-key-type");
        var root = JsonMapper.shared().readTree(document);
        assertThat(root.at("/channels/order.placed/address").asString()).isEqualTo("order.events");
        assertThat(root.at("/channels/order.noted/address").asString()).isEqualTo("{prefix}.queue.notes");
        var messages = root.at("/components/messages");
        assertThat(messages.at("/order.placed/bindings/kafka/key/type").asString())
                .isEqualTo("string");
        assertThat(messages.at("/order.cancel/bindings/kafka/key/format").asString())
                .isEqualTo("int64");
    }

    @Test
    void only_rabbitmq_has_amqp_bindings(@TempDir Path directory) {
        var contracts = ContractFolder.at(directory);
        contracts.accept(CloudEventsJson.format(), OrderPlaced.class);

        assertThat(AsyncApi.document("orders", "1", contracts.latest())).contains("amqp");
        assertThat(AsyncApi.document("orders", "1", contracts.latest(), "postgresql"))
                .doesNotContain("amqp");
    }
}
