package dev.tidings.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.ConfigurationException;
import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import java.net.URI;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Written messages are read back unchanged. */
class WritingTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format();

    private static <T> Message<T> message(T data, Map<String, String> extensions) {
        return Message.builder("0198c0de-0000-7000-8000-000000000001", URI.create("/users"), "user.created", data)
                .time(Instant.parse("2026-03-01T12:00:00.120Z"))
                .subject("6f96")
                .dataschema(URI.create("urn:tidings:schema:user.created:1.0.0"))
                .correlationId("order-1")
                .causationId("cause-1")
                .extensions(extensions)
                .build();
    }

    private static String written(Message<?> message) {
        return new String(FORMAT.encode(message).body(), UTF_8);
    }

    private static Message<?> read(Message<?> message) {
        var encoded = FORMAT.encode(message);
        var properties = MessageProperties.none().contentType(encoded.contentType());
        return FORMAT.decode(new IncomingMessage("q", "e", "k", properties, encoded.body()), Wire.TYPES);
    }

    @Test
    void a_message_is_written_as_a_structured_cloud_event() {
        var message = message(Samples.ADA, Map.of("tracestate", "b=2", "traceparent", "00-a"));

        assertThat(FORMAT.encode(message).contentType()).isEqualTo("application/cloudevents+json; charset=UTF-8");
        assertThat(written(message)).isEqualTo("""
                {"specversion":"1.0",\
                "id":"0198c0de-0000-7000-8000-000000000001",\
                "source":"/users",\
                "type":"user.created",\
                "time":"2026-03-01T12:00:00.120Z",\
                "subject":"6f96",\
                "datacontenttype":"application/json",\
                "dataschema":"urn:tidings:schema:user.created:1.0.0",\
                "correlationid":"order-1",\
                "causationid":"cause-1",\
                "traceparent":"00-a",\
                "tracestate":"b=2",\
                "data":{"userId":"6f9619ff-8b86-4d01-b42d-00cf4fc964ff","email":"ada@example.org","name":"Ada"}}""");
    }

    @Test
    void absent_attributes_are_not_written() {
        var message = Message.builder(
                        "1",
                        URI.create("/users"),
                        "user.created",
                        new Samples.OrderConfirmed(UUID.fromString(Samples.ADA_ID)))
                .build();

        assertThat(written(message)).isEqualTo("""
                {"specversion":"1.0","id":"1","source":"/users","type":"user.created","time":"1970-01-01T00:00:00Z",\
                "datacontenttype":"application/json","correlationid":"1",\
                "data":{"orderId":"6f9619ff-8b86-4d01-b42d-00cf4fc964ff"}}""");
    }

    @Test
    void data_of_every_kind_is_written_as_plain_json() {
        assertThat(written(message(Samples.EVERYTHING, Map.of())))
                .endsWith(",\"data\":" + Samples.json(Samples.EVERYTHING_JSON) + "}");
    }

    @Test
    void a_written_message_is_read_back_unchanged() {
        var ada = message(Samples.ADA, Map.of("traceparent", "00-a", "tenant", "Ünï \"x\""));
        var everything = withType("everything.happened", message(Samples.EVERYTHING, Map.of()));

        assertThat(read(ada)).isEqualTo(ada);
        assertThat(read(everything)).isEqualTo(everything);
    }

    @Test
    void one_format_serves_many_threads() {
        var everything = withType("everything.happened", message(Samples.EVERYTHING, Map.of()));

        assertThat(java.util.stream.IntStream.range(0, 500).parallel().mapToObj(i -> read(everything)))
                .allMatch(everything::equals);
    }

    record Broken(@Nullable String text) {
        @Override
        public String text() {
            throw new IllegalStateException("no text");
        }
    }

    @Test
    void unwritable_data_is_a_configuration_error() {
        assertThatThrownBy(() -> FORMAT.encode(message(new Broken(null), Map.of())))
                .isInstanceOf(ConfigurationException.class)
                .hasMessage(Broken.class.getName() + " cannot be written as JSON at $.data.text");
    }

    @Test
    void a_number_that_is_not_finite_is_refused() {
        var numbers = new Samples.ScaleRead(1, 2, 3.0, 4.0f);
        assertThat(FORMAT.encode(message(numbers, Map.of())).body()).isNotEmpty();

        for (var odd : List.of(
                new Samples.ScaleRead(Double.NaN, 2, 3.0, 4.0f),
                new Samples.ScaleRead(1, Float.NEGATIVE_INFINITY, 3.0, 4.0f),
                new Samples.ScaleRead(1, 2, Double.POSITIVE_INFINITY, 4.0f),
                new Samples.ScaleRead(1, 2, 3.0, Float.NaN)))
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> FORMAT.encode(message(odd, Map.of())))
                    .withMessageMatching("user.created: \\$\\.data\\.\\w+ is NaN or infinite, which JSON cannot hold");
    }

    record Texts(String one, List<String> many, Map<String, String> named, List<@Nullable String> gaps) {}

    /** Every subscriber would park the message. */
    @Test
    @SuppressWarnings("NullAway") // as an application without a null checker may do
    void a_null_that_subscribers_refuse_is_not_written() {
        var none = Collections.<String>singletonList(null);
        var full = List.of("a");
        assertThat(written(message(new Texts("a", full, Map.of(), none), Map.of())))
                .contains("\"gaps\":[null]");

        for (var odd : Map.of(
                        "one is null", new Texts(null, full, Map.of(), full),
                        "many contains null", new Texts("a", none, Map.of(), full),
                        "named contains null", new Texts("a", full, Collections.singletonMap("b", null), full))
                .entrySet())
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> FORMAT.encode(message(odd.getValue(), Map.of())))
                    .withMessageStartingWith(
                            "user.created: $.data." + odd.getKey() + ", and no reader would accept it");
    }

    @Test
    void a_message_over_the_size_limit_is_not_written() {
        var ada = message(Samples.ADA, Map.of());
        int size = FORMAT.encode(ada).body().length;

        assertThat(CloudEventsJson.with(Limits.DEFAULT.maxBytes(size))
                        .encode(ada)
                        .body())
                .hasSize(size);
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        CloudEventsJson.with(Limits.DEFAULT.maxBytes(size - 1)).encode(ada))
                .withMessage("user.created: the body would have " + size + " bytes; the limit is " + (size - 1));
    }

    record Nested(@Nullable Nested inner) {}

    @Test
    void data_over_the_depth_limit_is_not_written() {
        var three = message(new Nested(new Nested(new Nested(null))), Map.of());

        assertThat(CloudEventsJson.with(Limits.DEFAULT.maxBytes(1000).maxDepth(4))
                        .encode(three)
                        .body())
                .isNotEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> CloudEventsJson.with(Limits.DEFAULT.maxBytes(1000).maxDepth(3))
                                .encode(three))
                .withMessage("user.created: the data nests too deep; the limit is 3 levels, including the envelope");
    }

    private static <T> Message<T> withType(String type, Message<T> message) {
        return Message.builder(message.id(), message.source(), type, message.data())
                .time(message.time())
                .subject(message.subject())
                .dataschema(message.dataschema())
                .correlationId(message.correlationId())
                .causationId(message.causationId())
                .extensions(message.extensions())
                .build();
    }
}
