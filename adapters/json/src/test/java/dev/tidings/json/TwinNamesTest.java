package dev.tidings.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.EventType;
import dev.tidings.Limits;
import dev.tidings.MessageProperties;
import dev.tidings.Upcaster;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TwinNamesTest {

    record Line(@Nullable String productCode) {}

    @EventType(value = "cart.filled", version = "1.1.0")
    record Filled(@Nullable String couponCode, List<Line> lines) {}

    @EventType("cart.filled")
    record Addressed(
            @Nullable String addressLine1,
            @Nullable String imageURLPath,
            @Nullable String line2) {}

    @Test
    void a_number_or_an_acronym_may_be_a_word_of_its_own() {
        var incoming = incoming("""
            {"address_line_1":"street","image_url_path":"/a","line_2":"town"}""");

        for (var format : List.of(
                CloudEventsJson.format(), CloudEventsJson.with(MemberNames.SNAKE_CASE.mapper(), Limits.DEFAULT)))
            assertThat(format.decode(incoming, MessageTypes.of(Addressed.class)).data())
                    .isEqualTo(new Addressed("street", "/a", "town"));
    }

    private static Object read(MessageFormat format, String data) {
        return format.decode(incoming(data), MessageTypes.of(Filled.class)).data();
    }

    private static IncomingMessage incoming(String data) {
        var event = """
            {"specversion":"1.0","id":"1","source":"urn:shop","type":"cart.filled",
             "dataschema":"urn:tidings:schema:cart.filled:1.0.0","data":%s}""".formatted(data);
        var properties = new MessageProperties(null, null, null, null, null, null, null, null, Map.of());
        return new IncomingMessage("carts", "cart.events", "cart.filled", properties, event.getBytes(UTF_8));
    }

    @Test
    void the_services_own_spelling_wins_wherever_it_stands() {
        var data = """
            {"couponCode":"camel","coupon_code":null,"lines":[{"product_code":"snake","productCode":"camel"}]}""";

        assertThat(read(CloudEventsJson.format(), data)).isEqualTo(new Filled("camel", List.of(new Line("camel"))));
        assertThat(read(CloudEventsJson.with(MemberNames.SNAKE_CASE.mapper(), Limits.DEFAULT), data))
                .isEqualTo(new Filled(null, List.of(new Line("snake"))));
    }

    @Test
    void the_default_of_an_upcaster_does_not_replace_a_value_in_the_other_spelling() {
        var format = CloudEventsJson.format()
                .upcasting(
                        List.of(Upcaster.to("cart.filled", "1.1.0", data -> data.putIfAbsent("couponCode", "NONE"))));

        assertThatThrownBy(() -> read(format, "{\"coupon_code\":\"SAVE10\",\"lines\":[]}"))
                .hasMessageContaining("other spelling");
    }
}
