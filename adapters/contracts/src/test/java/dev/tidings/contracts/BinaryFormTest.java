package dev.tidings.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.BinaryMode;
import dev.tidings.EventType;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Contracts know the binary mode of a type, which other programs depend on. */
class BinaryFormTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format();

    @EventType("customer.created")
    @BinaryMode(headers = "__TypeId__=com.acme.Customer")
    record Customer(long id) {}

    @EventType("customer.created")
    record Structured(long id) {}

    @EventType(value = "customer.created", version = "1.0.1")
    record StructuredLater(long id) {}

    @EventType(value = "customer.created", version = "1.0.1")
    @BinaryMode(headers = "__TypeId__=com.acme.Client")
    record Renamed(long id) {}

    private ContractFolder contracts;

    @BeforeEach
    void accept(@TempDir Path directory) {
        contracts = ContractFolder.at(directory);
        contracts.accept(FORMAT, Customer.class);
    }

    @Test
    void another_mode_or_header_needs_a_version_and_a_decision() {
        contracts.verify(FORMAT, Customer.class);

        assertThatThrownBy(() -> contracts.verify(FORMAT, Structured.class)).hasMessageContaining("1.0.1");
        assertThatThrownBy(() -> contracts.accept(FORMAT, StructuredLater.class))
                .hasMessageContaining("it no longer goes out in binary mode");
        assertThatThrownBy(() -> contracts.accept(FORMAT, Renamed.class))
                .hasMessageContaining("its header __TypeId__ is no longer com.acme.Customer");

        contracts.acknowledge(FORMAT, StructuredLater.class);
        contracts.verify(FORMAT, StructuredLater.class);
    }

    @Test
    void a_subscriber_need_not_declare_the_mode() {
        contracts.verifyUse(FORMAT, Structured.class);
    }

    @Test
    void async_api_describes_the_data_as_the_body() {
        var document = JsonMapper.shared().readTree(AsyncApi.document("customers", "1.0.0", contracts.latest()));

        var message = document.at("/components/messages/customer.created");
        assertThat(message.path("contentType").asString()).isEqualTo("application/json");
        assertThat(message.at("/payload/$ref").asString()).endsWith("/CustomerCreated");
        assertThat(message.at("/headers/properties/__TypeId__/const").asString())
                .isEqualTo("com.acme.Customer");
    }
}
