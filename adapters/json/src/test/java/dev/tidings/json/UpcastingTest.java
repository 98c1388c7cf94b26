package dev.tidings.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.MessageProperties;
import dev.tidings.Upcaster;
import dev.tidings.Upcaster.Unversioned;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Messages of earlier versions are changed before they are read. */
class UpcastingTest {

    @EventType(value = "price.changed", version = "1.2.0")
    record PriceChanged(String product, BigDecimal price, String currency, String market) {}

    private final MessageFormat format = CloudEventsJson.format()
            .upcasting(List.of(
                    // Out of order on purpose: versions decide.
                    Upcaster.to(
                            "price.changed", "1.2.0", data -> data.put("market", "market of " + data.get("currency"))),
                    Upcaster.to("price.changed", "1.1.0", data -> data.put("currency", "EUR"))));

    private PriceChanged read(String body) {
        return read(body, MessageProperties.none());
    }

    private PriceChanged read(String body, MessageProperties properties) {
        var incoming = new IncomingMessage("prices", "", "", properties, body.getBytes(StandardCharsets.UTF_8));
        return (PriceChanged)
                format.decode(incoming, MessageTypes.of(PriceChanged.class)).data();
    }

    private static Object read(String body, Upcaster upcaster) {
        var incoming =
                new IncomingMessage("prices", "", "", MessageProperties.none(), body.getBytes(StandardCharsets.UTF_8));
        return CloudEventsJson.format()
                .upcasting(List.of(upcaster))
                .decode(incoming, MessageTypes.of(PriceChanged.class))
                .data();
    }

    private static String message(String dataschema, String data) {
        return """
            {"specversion":"1.0","id":"1","source":"/prices","type":"price.changed",%s"data":%s}""".formatted(dataschema, data);
    }

    private static String ofVersion(String version) {
        return "\"dataschema\":\"urn:tidings:schema:price.changed:" + version + "\",";
    }

    @Test
    void a_chain_begins_at_the_version_of_the_message() {
        var oldest = read(message(ofVersion("1.0.3"), "{\"product\":\"tea\",\"price\":12.90}"));
        var newer = read(message(ofVersion("1.1.0"), "{\"product\":\"tea\",\"price\":12.90,\"currency\":\"CHF\"}"));

        assertThat(oldest).isEqualTo(new PriceChanged("tea", new BigDecimal("12.90"), "EUR", "market of EUR"));
        assertThat(newer.market()).isEqualTo("market of CHF");
    }

    @Test
    void messages_of_the_current_version_stay_unchanged() {
        var data = "{\"product\":\"tea\",\"price\":1,\"currency\":\"CHF\",\"market\":\"Bern\"}";

        assertThat(read(message(ofVersion("1.2.0"), data)).market()).isEqualTo("Bern");
    }

    @Test
    void a_message_without_a_version_is_refused_if_its_age_matters_and_nobody_has_told_it() {
        var inCents = Upcaster.to("price.changed", "1.1.0", data -> data.put("price", 100));
        var unversioned = message("", "{\"product\":\"tea\",\"price\":1,\"currency\":\"CHF\",\"market\":\"Bern\"}");

        assertThatThrownBy(() -> read(unversioned, inCents)).hasMessageContaining("has no version");
        assertThat(read(unversioned, inCents.unversioned(Unversioned.OLDER)))
                .asString()
                .contains("price=100,");
        assertThat(read(unversioned, inCents.unversioned(Unversioned.CURRENT)))
                .asString()
                .contains("price=1,");
        assertThat(read(unversioned, Upcaster.to("price.changed", "1.1.0", data -> data.remove("shop"))))
                .asString()
                .contains("price=1,");
    }

    @Test
    void data_in_binary_mode_is_upcast_too() {
        var headers = Map.<String, Object>of(
                "cloudEvents_specversion", "1.0",
                "cloudEvents_id", "1",
                "cloudEvents_source", "/prices",
                "cloudEvents_type", "price.changed",
                "cloudEvents_dataschema", "urn:tidings:schema:price.changed:1.0.0");

        assertThat(read(
                                "{\"product\":\"tea\",\"price\":1}",
                                MessageProperties.none().headers(headers))
                        .currency())
                .isEqualTo("EUR");
    }

    @Test
    void an_upcaster_that_throws_makes_the_message_unreadable() {
        var failing = CloudEventsJson.format().upcasting(List.of(Upcaster.to("price.changed", "1.1.0", data -> {
            throw new IllegalStateException("4711");
        })));
        var body = message(ofVersion("1.0.0"), "{}").getBytes(StandardCharsets.UTF_8);
        var incoming = new IncomingMessage("prices", "", "", MessageProperties.none(), body);

        assertThatThrownBy(() -> failing.decode(incoming, MessageTypes.of(PriceChanged.class)))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining("price.changed")
                .hasMessageNotContaining("4711");
    }

    @Test
    void a_malformed_upcaster_version_is_refused() {
        assertThatThrownBy(() -> Upcaster.to("price.changed", "2", data -> {}))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("1.2.0");
    }
}
