package dev.tidings.json;

import static dev.tidings.spi.InvalidMessageException.Reason.INVALID_DATA;
import static dev.tidings.spi.InvalidMessageException.Reason.INVALID_ENVELOPE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Message;
import dev.tidings.spi.UnknownTypeException;
import java.net.URI;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The attributes of messages in all three forms. */
class EnvelopeTest {

    @Test
    void a_structured_cloud_event_is_read() {
        var read = Wire.body("""
                        {"specversion":"1.0","id":"e-1","source":"https://users.example/a?b","type":"user.created",
                         "time":"2026-03-01T14:00:00.5+02:00","subject":"ada","datacontenttype":"application/json",
                         "dataschema":"https://schemas.example/user.json","correlationid":"c-1","causationid":"p-1",
                         "tenant":"acme","data":%s}""".formatted(Samples.ADA_JSON))
                .contentType(Wire.STRUCTURED)
                .read();

        assertThat(read)
                .isEqualTo(Message.builder("e-1", URI.create("https://users.example/a?b"), "user.created", Samples.ADA)
                        .time(Instant.parse("2026-03-01T12:00:00.5Z"))
                        .subject("ada")
                        .dataschema(URI.create("https://schemas.example/user.json"))
                        .correlationId("c-1")
                        .causationId("p-1")
                        .extensions(Map.of("tenant", "acme"))
                        .build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"cloudEvents_", "cloudEvents:"})
    void a_binary_cloud_event_is_read_with_either_prefix(String prefix) {
        var headers = new HashMap<String, Object>();
        Map.of("specversion", "1.0", "id", "e-1", "source", "/users", "type", "user.created", "subject", "ada")
                .forEach((name, value) -> headers.put(prefix + name, value));
        headers.put(prefix + "time", Instant.parse("2026-03-01T12:00:00Z"));
        headers.put(prefix + "correlationid", "c-1");
        headers.put(prefix + "retries", 3);
        headers.put(prefix + "nested", Map.of("a", 1));
        headers.put("x-other", "ignored");

        var read = Wire.body(Samples.ADA_JSON)
                .contentType("application/json")
                .headers(headers)
                .read();

        assertThat(read)
                .isEqualTo(Message.builder("e-1", URI.create("/users"), "user.created", Samples.ADA)
                        .time(Instant.parse("2026-03-01T12:00:00Z"))
                        .subject("ada")
                        .correlationId("c-1")
                        .extensions(Map.of("retries", "3"))
                        .build());
    }

    @Test
    void the_plain_envelope_is_read() {
        var read = Wire.body("""
                        {"id":"e-1","timestamp":"2026-03-01T12:00:00.000Z","type":"user.created","version":2,
                         "meta":{"host":"a"},"data":%s}""".formatted(Samples.ADA_JSON))
                .contentType("application/json")
                .appId("user-service")
                .read();

        assertThat(read)
                .isEqualTo(
                        Message.builder("e-1", URI.create("urn:tidings:app:user-service"), "user.created", Samples.ADA)
                                .time(Instant.parse("2026-03-01T12:00:00Z"))
                                .extensions(Map.of("version", "2"))
                                .build());
    }

    @ParameterizedTest
    @CsvSource({
        "user.events,        ,          urn:tidings:exchange:user.events",
        "user.events,        ä b,       urn:tidings:exchange:user.events",
        "user.events,        urn:x:#y,  urn:tidings:exchange:user.events",
        "user.events,        urn:x:y,   urn:tidings:app:urn:x:y",
        "'',                 ,          urn:tidings:exchange:",
        "'a b#%ä',           ,          urn:tidings:exchange:a%20b%23%25%C3%A4",
    })
    void a_plain_envelopes_source_is_its_app_or_exchange(String exchange, String appId, String source) {
        var read = Wire.plain("\"id\":\"1\",").appId(appId).exchange(exchange).read();

        assertThat(read.source()).isEqualTo(URI.create(source));
    }

    @ParameterizedTest
    @CsvSource({
        "'\"2026-03-01T14:00:00+02:00\"', 2026-03-01T12:00:00Z",
        "'\"2026-03-01t12:00:00.5z\"',    2026-03-01T12:00:00.500Z",
        "'\"2026-03-01 12:00:00Z\"',      2026-03-01T12:00:00Z",
        "'\"2026-03-01T12:00Z\"',         2026-03-01T12:00:00Z",
        "'\"2026-03-01T12:00:00-00:00\"', 2026-03-01T12:00:00Z",
        "1772366400123,                   2026-03-01T12:00:00.123Z",
        "0,                               1970-01-01T00:00:00Z",
        "1772366400,                      2026-03-01T12:00:00Z",
        "1,                               1970-01-01T00:00:01Z",
        "99999999999,                     5138-11-16T09:46:39Z",
        "100000000000,                    1973-03-03T09:46:40Z",
        "-1,                              1969-12-31T23:59:59.999Z",
    })
    void a_plain_timestamp_may_be_text_or_number(String json, Instant time) {
        assertThat(Wire.plain("\"id\":\"1\",\"timestamp\":" + json + ",").read().time())
                .isEqualTo(time);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"yesterday\"",
                "\"2026-03-01\"",
                "\"2026-03-01T12:00:00\"",
                "\"2026-03-01T12:00:00.\"",
                "\"2026-03-01T12:00:00.1234567890Z\"",
                "\"2026-03-01T12:00:00+2\"",
                "\"2026-03-01T12:00:00Z \"",
                "\"2026-02-30T12:00:00Z\"",
                "\"2026-12-31T23:59:60Z\"",
                "\"1772366400123\"",
                "\"\"",
                "1.5",
                "true",
                "{}",
                "[]",
                "1772366400123000",
                "99999999999999999999999",
                "\"+12026-03-01T12:00:00Z\""
            })
    void an_invalid_timestamp_is_refused(String json) {
        var refusal = Wire.plain("\"id\":\"1\",\"timestamp\":" + json + ",").refused();

        assertThat(refusal.reason()).isEqualTo(INVALID_ENVELOPE);
        assertThat(refusal).hasMessageContaining("timestamp");
    }

    @Test
    void a_missing_time_comes_from_the_transport() {
        var stamp = Instant.parse("2026-02-02T00:00:00Z");

        assertThat(Wire.plain("\"id\":\"1\",")
                        .amqp(null, null, null, stamp)
                        .read()
                        .time())
                .isEqualTo(stamp);
        assertThat(Wire.plain("\"id\":\"1\",\"timestamp\":null,").read().time()).isEqualTo(Message.UNKNOWN_TIME);
        assertThat(Wire.plain("\"id\":\"1\",")
                        .amqp(null, null, null, Instant.MAX)
                        .read()
                        .time())
                .isEqualTo(Message.UNKNOWN_TIME);
        assertThat(Wire.structured("").amqp(null, null, null, stamp).read().time())
                .isEqualTo(stamp);
        assertThat(Wire.binary(Map.of()).read().time()).isEqualTo(Message.UNKNOWN_TIME);
    }

    @Test
    void a_plain_envelope_may_use_the_brokers_id() {
        assertThat(Wire.plain("").amqp("m-1", null, null, null).read().id()).isEqualTo("m-1");
        assertThat(Wire.plain("").refused().reason()).isEqualTo(INVALID_ENVELOPE);
        assertThat(Wire.plain("")
                        .amqp("m 1\r\nX: y", null, null, null)
                        .refused()
                        .reason())
                .isEqualTo(INVALID_ENVELOPE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"a b\"", "\"a\\r\\nX: y\"", "\"\\u001b[31m\"", "\"ä\"", "\"\"", "42", "{}"})
    void an_invalid_id_is_refused_on_one_line(String id) {
        for (var wire :
                new Wire[] {Wire.plain("\"id\":" + id + ","), Wire.body("{\"specversion\":\"1.0\",\"id\":" + id + "}")
                }) {
            assertThat(wire.refused().reason()).isEqualTo(INVALID_ENVELOPE);
            assertThat(wire.refused().getMessage()).matches("[ -~]+");
        }
        assertThat(Wire.plain("\"id\":\"" + "x".repeat(256) + "\",").refused().reason())
                .isEqualTo(INVALID_ENVELOPE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"specversion", "id", "source", "type"})
    void a_missing_required_attribute_is_refused(String attribute) {
        var headers = new HashMap<>(Wire.binary(Map.of()).properties().headers());
        headers.remove("cloudEvents_" + attribute);
        var binary = Wire.body(Samples.ADA_JSON).headers(headers);
        var structured = Wire.body(new String(Wire.structured("").body(), java.nio.charset.StandardCharsets.UTF_8)
                        .replace("\"" + attribute + "\":", "\"ignored\":"))
                .contentType(Wire.STRUCTURED);

        for (var wire : new Wire[] {binary, structured}) {
            assertThat(wire.refused().reason()).isEqualTo(INVALID_ENVELOPE);
            assertThat(wire.refused()).hasMessage("the attribute " + attribute + " is missing");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"2.0\"", "\"0.3\"", "\"1\"", "\"1.0\\n\"", "1.0", "\"\"", "[]"})
    void an_unsupported_specversion_is_refused(String version) {
        var json = new String(Wire.structured("").body(), java.nio.charset.StandardCharsets.UTF_8);

        assertThat(Wire.body(json.replace("\"1.0\"", version)).refused().reason())
                .isEqualTo(INVALID_ENVELOPE);
        assertThat(Wire.body(json.replace("\"1.0\"", "\"1.1\"")).read().data()).isEqualTo(Samples.ADA);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"time\":\"noon\"",
                "\"time\":0",
                "\"subject\":7",
                "\"subject\":\"a\\nb\"",
                "\"subject\":\"a\\ud83db\"",
                "\"dataschema\":\"a b\"",
                "\"dataschema\":{}"
            })
    void an_invalid_optional_attribute_is_refused(String attribute) {
        assertThat(Wire.structured(attribute + ",").refused().reason()).isEqualTo(INVALID_ENVELOPE);
    }

    @Test
    void a_source_has_at_most_1024_bytes() {
        var longest = "/" + "s".repeat(1023);

        assertThat(Wire.binary(Map.of("cloudEvents_source", longest)).read().source())
                .hasToString(longest);
        var refused = Wire.binary(Map.of("cloudEvents_source", longest + "s")).refused();
        assertThat(refused.reason()).isEqualTo(INVALID_ENVELOPE);
        assertThat(refused).hasMessageContaining("source");
    }

    @Test
    void a_subject_has_at_most_255_characters() {
        var longest = "s".repeat(255);

        assertThat(Wire.structured("\"subject\":\"" + longest + "\",").read().subject())
                .isEqualTo(longest);
        assertThat(Wire.structured("\"subject\":\"" + longest + "s\",")
                        .refused()
                        .reason())
                .isEqualTo(INVALID_ENVELOPE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "[{}]", "\"text\"", "42", "null", "true"})
    void a_body_that_is_not_an_object_is_refused(String json) {
        assertThat(Wire.body(json).refused().reason()).isEqualTo(INVALID_ENVELOPE);
    }

    @Test
    void base_64_data_is_refused_with_a_reason() {
        var refusal = Wire.body("""
                {"specversion":"1.0","id":"1","source":"/a","type":"user.created","data_base64":"e30="}""").refused();

        assertThat(refusal.reason()).isEqualTo(INVALID_DATA);
        assertThat(refusal).hasMessageContaining("data_base64 is not supported");
    }

    @Test
    void an_unknown_type_is_named_on_one_short_line() {
        assertThat(Wire.data("user.deleted", "{}").unknown()).hasMessage("nothing here handles the type user.deleted");
        var unknown = Wire.data("a\\n\\u001b" + "x".repeat(5000), "{\"x\":[1]}").unknown();
        assertThat(unknown.getMessage()).contains("a\\u000a\\u001bxxx").hasSizeLessThan(600);
    }

    @Test
    void the_envelope_of_an_unknown_type_is_read() {
        var structured = Wire.structured("\"subject\":\"chair\",\"time\":\"2026-03-01T12:00:00Z\",")
                .withType("x.y")
                .unknown();
        var binary = Wire.binary(Map.of("cloudEvents_type", "x.y", "cloudEvents_subject", "chair"))
                .unknown();
        var dataFirst = Wire.body("{\"data\":{},\"id\":\"1\",\"type\":\"x.y\"}").unknown();

        assertThat(structured.envelope().subject()).isEqualTo("chair");
        assertThat(structured.envelope().time()).isEqualTo("2026-03-01T12:00:00Z");
        assertThat(binary.envelope().subject()).isEqualTo("chair");
        assertThat(dataFirst.envelope().id()).isEqualTo("1");
        assertThat(dataFirst.envelope().data()).isEqualTo(new UnknownTypeException.Unread());
    }

    @ParameterizedTest
    @ValueSource(strings = {"java.lang.Runtime", "dev.tidings.json.Samples$UserCreated"})
    void a_class_name_is_an_unknown_type(String type) {
        assertThat(Wire.data(type, Samples.ADA_JSON).unknown().envelope().type())
                .isEqualTo(type);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/plain", "application/octet-stream", "application/json", "x", ""})
    void json_is_read_with_any_content_type(String contentType) {
        assertThat(Wire.plain("\"id\":\"1\",").contentType(contentType).read().data())
                .isEqualTo(Samples.ADA);
        assertThat(Wire.structured("").contentType(contentType).read().source()).isEqualTo(URI.create("/users"));
        assertThat(Wire.binary(Map.of()).contentType(contentType).read().data()).isEqualTo(Samples.ADA);
    }

    @Test
    void the_order_of_members_does_not_matter() {
        var first = Wire.body("{\"data\":" + Samples.ADA_JSON + ",\"type\":\"user.created\",\"id\":\"1\"}");
        var before = Wire.body("{\"type\":\"user.created\",\"data\":" + Samples.ADA_JSON + ",\"id\":\"1\"}");

        assertThat(first.read()).isEqualTo(before.read());
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8,        application/json",
        "UTF-8,        application/json; charset=utf-8",
        "UTF-8,        application/json;charset=\"UTF8\"",
        "US-ASCII,     application/json; charset=us-ascii",
        "ISO-8859-1,   application/json; charset=ISO-8859-1",
        "windows-1252, application/cloudevents+json; x=y; Charset=windows-1252",
        "UTF-16,       application/json; charset=utf-16",
        "UTF-16LE,     application/json; charset=utf-16le",
    })
    void a_body_is_read_in_its_declared_charset(String charset, String contentType) {
        var name = charset.equals("US-ASCII") ? "Ada" : "Ädä";
        var json =
                "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"/users\",\"type\":\"user.created\",\"subject\":\""
                        + name + "\",\"data\":" + Samples.ADA_JSON + "}";

        var read = Wire.body(json.getBytes(Charset.forName(charset)))
                .contentType(contentType)
                .read();

        assertThat(read.subject()).isEqualTo(name);
    }

    @Test
    void a_byte_order_mark_is_ignored() {
        var plain = "{\"id\":\"1\",\"type\":\"user.created\",\"data\":" + Samples.ADA_JSON + "}";

        assertThat(Wire.body("\uFEFF" + plain).read())
                .isEqualTo(Wire.body(plain).read());
        assertThat(Wire.body("\uFEFF" + plain)
                        .contentType("application/json; charset=utf-8")
                        .read()
                        .data())
                .isEqualTo(Samples.ADA);
        assertThat(Wire.body(("\uFEFF" + plain).getBytes(UTF_16LE))
                        .contentType("application/json; charset=utf-16le")
                        .read()
                        .data())
                .isEqualTo(Samples.ADA);
    }
}
