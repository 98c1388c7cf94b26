package dev.tidings.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.EventType;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class OtherExchangesTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format();

    @EventType(value = "order.changed", exchange = "orders", otherExchanges = "payments")
    record Order(long id) {}

    @EventType(value = "order.changed", exchange = "orders", version = "1.0.1")
    record Narrowed(long id) {}

    @EventType(value = "order.changed", exchange = "payments")
    record FromPayments(long id) {}

    @EventType(value = "order.changed", exchange = "stock")
    record FromStock(long id) {}

    private ContractFolder contracts;

    @BeforeEach
    void accept(@TempDir Path directory) {
        contracts = ContractFolder.at(directory);
        contracts.accept(FORMAT, Order.class);
    }

    @Test
    void removing_an_exchange_breaks_its_subscribers() {
        contracts.verify(FORMAT, Order.class);

        assertThatThrownBy(() -> contracts.accept(FORMAT, Narrowed.class))
                .hasMessageContaining("it no longer goes to payments");
    }

    @Test
    void a_subscriber_needs_one_of_the_exchanges() {
        contracts.verifyUse(FORMAT, FromPayments.class);

        assertThatThrownBy(() -> contracts.verifyUse(FORMAT, FromStock.class)).hasMessageContaining("stock");
    }

    @Test
    void async_api_has_a_channel_for_each_topic() {
        var document = JsonMapper.shared().readTree(AsyncApi.document("orders", "1.0.0", contracts.latest(), "kafka"));

        assertThat(document.path("operations").findValuesAsString("$ref"))
                .map(channel -> document.at(channel.substring(1) + "/address").asString())
                .containsExactly("orders", "payments");
    }
}
