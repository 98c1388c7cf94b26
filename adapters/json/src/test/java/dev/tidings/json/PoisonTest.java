package dev.tidings.json;

import static dev.tidings.spi.InvalidMessageException.Reason.INVALID_DATA;
import static dev.tidings.spi.InvalidMessageException.Reason.INVALID_ENVELOPE;
import static dev.tidings.spi.InvalidMessageException.Reason.MALFORMED;
import static dev.tidings.spi.InvalidMessageException.Reason.TOO_DEEP;
import static dev.tidings.spi.InvalidMessageException.Reason.TOO_LARGE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Limits;
import dev.tidings.json.internal.values.Quoted;
import dev.tidings.spi.InvalidMessageException.Reason;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Malicious bodies (H7) and malformed ones. */
class PoisonTest {

    private static final String ARRAYS = "[".repeat(10_000) + "]".repeat(10_000);
    private static final String OBJECTS = "{\"a\":".repeat(10_000) + "1" + "}".repeat(10_000);
    private static final String ENVELOPE = "\"id\":\"1\",\"timestamp\":0,\"type\":\"user.created\"";

    @Test
    void h7_a_body_over_the_limit_is_not_parsed() {
        var refusal = Wire.body("{".repeat(2 << 20)).refused();

        assertThat(refusal.reason()).isEqualTo(TOO_LARGE);
        assertThat(refusal).hasMessage("the body has 2097152 bytes; the limit is 1048576");
    }

    @Test
    void a_body_at_the_limit_is_read() {
        var data = Samples.ADA_JSON.replace("Ada", "A".repeat(1000));
        var body = ("{" + ENVELOPE + ",\"data\":" + data + "}").getBytes(UTF_8);

        assertThat(Wire.body(body).limits(Limits.DEFAULT.maxBytes(body.length)).read())
                .isNotNull();
        assertThat(Wire.body(body)
                        .limits(Limits.DEFAULT.maxBytes(body.length - 1))
                        .refused()
                        .reason())
                .isEqualTo(TOO_LARGE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"extra\":%s}",
                "{\"data\":%s}",
                "{\"type\":\"user.created\",\"data\":{\"extra\":%s}}",
                "{\"type\":\"user.unknown\",\"data\":%s}",
            })
    void h7_ten_thousand_levels_are_too_deep(String where) {
        for (var nested : new String[] {ARRAYS, OBJECTS})
            assertThat(refused(where.formatted(nested))).isEqualTo(TOO_DEEP);
    }

    @Test
    void h7_too_deep_wins_over_earlier_faults() {
        for (var body : new String[] {
            ARRAYS,
            "{\"type\":\"user.created\",\"data\":" + ARRAYS + "}",
            "{\"type\":\"user.exploded\",\"data\":" + OBJECTS + "}"
        }) assertThat(refused(body)).isEqualTo(TOO_DEEP);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s",
                "{\"type\":\"user.created\",\"data\":%s}",
                "{\"type\":\"user.created\",\"data\":{\"name\":%s}}",
                "{\"type\":\"everything.happened\",\"data\":{\"counts\":{\"x\":%s}}}",
                "{\"type\":\"everything.happened\",\"data\":{\"lines\":%s}}",
                "{\"type\":\"everything.happened\",\"data\":{\"payment\":{\"kind\":%s}}}",
                "{\"type\":\"everything.happened\",\"data\":{\"payment\":{\"a\":%s,\"kind\":\"card\"}}}",
            })
    void h7_nesting_in_place_of_a_value_is_refused(String where) {
        for (var nested : new String[] {ARRAYS, OBJECTS})
            assertThat(refused(where.formatted(nested))).isIn(TOO_DEEP, INVALID_DATA, INVALID_ENVELOPE);
    }

    private static Reason refused(String json) {
        return Wire.body(json).refused().reason();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void depth_is_counted_with_the_envelope(boolean typeFirst) {
        var members = typeFirst ? "{" + ENVELOPE + ",\"data\":%s}" : "{\"data\":%s," + ENVELOPE + "}";
        var nested = Samples.ADA_JSON.replace("{", "{\"extra\":" + "[".repeat(8) + "]".repeat(8) + ",");
        var wire = Wire.body(members.formatted(nested));

        assertThat(wire.limits(Limits.DEFAULT.maxDepth(10)).read().data()).isEqualTo(Samples.ADA);
        assertThat(wire.limits(Limits.DEFAULT.maxDepth(9)).refused().reason()).isEqualTo(TOO_DEEP);
        assertThat(wire.limits(Limits.DEFAULT.maxDepth(9)).refused()).hasMessage("the body nests deeper than 9 levels");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " ",
                "not JSON",
                "ada@example.org",
                "{",
                "{\"id\":\"1\"",
                "{\"id\":\"1\",}",
                "{'id':'1'}",
                "{id:1}",
                "{\"id\":\"ada@example.org}",
                "{\"id\":\"a\nb\"}",
                "{\"id\":01}",
                "{\"id\":NaN}",
                "{\"id\":\"1\"} {}",
                "{\"id\":\"1\"}}",
                "{\"id\":\"1\"} // done",
                "{\"id\":\"1\"}\u0000",
                "{\"id\":\"1\",\"id\":\"2\"}",
                "{\"x\":{\"a\":1,\"a\":2}}",
                "{\"data\":{\"a\":1,\"a\":2}}",
            })
    void a_body_must_be_one_valid_json_document(String body) {
        var refusal = Wire.body(body).refused();

        assertThat(refusal.reason()).isEqualTo(MALFORMED);
        assertThat(refusal.getMessage()).contains("line ").doesNotContain("ada");
        assertThat(refusal).hasNoCause();
    }

    @Test
    void a_member_twice_in_the_data_is_malformed() {
        var twice = Samples.ADA_JSON.replace("}", ",\"email\":\"eve@example.org\"}");
        var deep = Samples.ADA_JSON.replace("}", ",\"x\":[{\"a\":1,\"a\":2}]}");

        for (var data : new String[] {twice, deep}) {
            assertThat(Wire.data("user.created", data).refused().reason()).isEqualTo(MALFORMED);
            assertThat(Wire.body("{\"data\":" + data + "," + ENVELOPE + "}")
                            .refused()
                            .reason())
                    .isEqualTo(MALFORMED);
            assertThat(Wire.binary(Map.of()).withBody(data).refused().reason()).isEqualTo(MALFORMED);
        }
    }

    @Test
    void a_rest_after_binary_data_is_malformed() {
        assertThat(Wire.binary(Map.of())
                        .withBody(Samples.ADA_JSON + "{}")
                        .refused()
                        .reason())
                .isEqualTo(MALFORMED);
        assertThat(Wire.binary(Map.of()).withBody(" ").refused().reason()).isEqualTo(MALFORMED);
    }

    @Test
    void a_truncated_body_is_malformed() {
        for (int end = 1; end < 120; end++) {
            var whole = "{" + ENVELOPE + ",\"data\":" + Samples.ADA_JSON + "}";
            var cut = whole.substring(0, Math.max(1, whole.length() - end));
            assertThat(Wire.body(cut).refused().reason()).as(cut).isEqualTo(MALFORMED);
        }
    }

    @Test
    void a_body_in_another_encoding_is_malformed() {
        var json = "{" + ENVELOPE + ",\"data\":" + Samples.ADA_JSON.replace("Ada", "Ädä") + "}";

        assertThat(Wire.body(json.getBytes(ISO_8859_1)).refused().reason()).isEqualTo(MALFORMED);
        assertThat(Wire.body(json.getBytes(UTF_16)).refused().reason()).isEqualTo(MALFORMED);
        assertThat(Wire.body(json.getBytes(UTF_8)).read()).isNotNull();
        assertThat(Wire.body(new byte[] {(byte) 0xac, (byte) 0xed, 0, 5})
                        .refused()
                        .reason())
                .isEqualTo(MALFORMED);
    }

    @Test
    void a_refusal_names_the_wrong_charset() {
        var json = "{" + ENVELOPE + ",\"data\":" + Samples.ADA_JSON + "}";

        assertThat(Wire.body(json.getBytes(UTF_16)).refused()).hasMessageContaining("UTF-16");
        assertThat(Wire.body(json)
                        .contentType("application/json; charset=klingon")
                        .refused())
                .hasMessageContaining("charset 'klingon'")
                .hasMessageContaining("which is unknown");
        assertThat(Wire.body(json)
                        .contentType("application/json; charset=")
                        .refused()
                        .reason())
                .isEqualTo(MALFORMED);
        var odd = new byte[] {0x7b, 0x00, 0x7d};
        assertThat(Wire.body(odd)
                        .contentType("application/json; charset=utf-16le")
                        .refused())
                .hasMessageContaining("not in the charset UTF-16LE");
    }

    @Test
    void an_empty_body_is_malformed() {
        assertThat(Wire.body("").refused().reason()).isEqualTo(MALFORMED);
        assertThat(Wire.body("").refused()).hasMessage("the body is empty");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "deflate", "base64\n"})
    void an_encoded_body_is_malformed_and_the_encoding_named(String encoding) {
        var refusal = Wire.body("{}").contentEncoding(encoding).refused();

        assertThat(refusal.reason()).isEqualTo(MALFORMED);
        assertThat(refusal.getMessage()).contains("content encoding '" + Quoted.bare(encoding) + "'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "identity", "utf-8", "UTF-8", "utf8"})
    void an_encoding_that_changes_nothing_is_read(String encoding) {
        assertThat(Wire.data("user.created", Samples.ADA_JSON)
                        .contentEncoding(encoding)
                        .read())
                .isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"count", "total", "price", "big", "ratio"})
    void numbers_that_are_costly_to_parse_are_refused(String component) {
        for (var number :
                new String[] {"9".repeat(500_000), "1e999999999", "1e-999999999", "1." + "1".repeat(500_000)}) {
            var data = Samples.everythingBut(component, number);
            // These types can hold the exponent at no cost.
            if (number.contains("e") && (component.equals("ratio") || component.equals("price"))) continue;
            assertThat(refused("{\"id\":\"1\",\"type\":\"everything.happened\",\"data\":" + data + "}"))
                    .isIn(MALFORMED, INVALID_DATA);
            assertThat(refused("{\"data\":" + data + ",\"id\":\"1\",\"type\":\"everything.happened\"}"))
                    .isIn(MALFORMED, INVALID_DATA);
        }
    }
}
