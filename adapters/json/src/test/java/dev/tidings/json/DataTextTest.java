package dev.tidings.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.MessageProperties;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataTextTest {

    private static final MessageProperties STRUCTURED = MessageProperties.none();
    private static final MessageProperties BINARY = MessageProperties.none().headers(Map.of("cloudEvents_id", "1"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ \"data\" : [1.10, -0.0, 1e400, \"\\u00e9 é 😀 }\"] }",
                "[]",
                "\"a \\\" text\"",
                "-12.50",
                "7",
                "true",
                "null"
            })
    void the_data_stays_as_it_was_written(String data) {
        for (var mark : List.of("", "\uFEFF")) {
            assertThat(read(STRUCTURED, mark + "{\"ü\":{\"data\":1},\"data\":" + data + "}"))
                    .isEqualTo(data);
            assertThat(read(STRUCTURED, mark + "{\"data\" :\n " + data + " , \"id\":\"1\"}"))
                    .isEqualTo(data);
            assertThat(read(BINARY, mark + " " + data + "\n")).isEqualTo(data);
        }
    }

    @Test
    void a_message_without_data_has_the_text_null() {
        assertThat(read(STRUCTURED, "{\"id\":\"1\"}")).isEqualTo("null");
        assertThat(read(BINARY, "")).isEqualTo("null");
    }

    @Test
    void a_declared_charset_is_converted() {
        var latin = BINARY.contentType("application/json; charset=ISO-8859-1");

        assertThat(read(latin, "\"é\"".getBytes(ISO_8859_1))).isEqualTo("\"é\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "{\"a\":\"secret\"", "\"secret", "{} {}", "{\"a\":1,\"a\":2}", " "})
    void malformed_data_is_refused_without_its_content(String data) {
        assertThatThrownBy(() -> read(BINARY, data))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageNotContaining("secret");
    }

    @Test
    void data_that_a_text_would_lose_is_refused() {
        var overlong = new byte[] {'"', (byte) 0xC0, (byte) 0x80, '"'};

        assertThatThrownBy(() -> read(BINARY, overlong)).isInstanceOf(InvalidMessageException.class);
        assertThatThrownBy(() -> read(STRUCTURED, "{\"data_base64\":\"AA==\"}")).hasMessageContaining("data_base64");
        assertThatThrownBy(() -> read(BINARY, "[".repeat(100) + "]".repeat(100)))
                .hasMessageContaining("nests deeper");
    }

    private static String read(MessageProperties properties, String body) {
        return read(properties, body.getBytes(UTF_8));
    }

    private static String read(MessageProperties properties, byte[] body) {
        return CloudEventsJson.format().rawData(new IncomingMessage("audit", "", "", properties, body));
    }
}
