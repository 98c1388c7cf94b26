package dev.tidings.internal.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.tidings.AttributeRules;
import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.internal.codec.CodedBody;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.UnknownTypeException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks a foreign message, and writes it as a CloudEvent in binary mode. So a malformed body keeps its id and its place
 * in the order, and becomes a dead letter like any other. Thread-safe.
 */
record ForeignFormat(URI ownSource, MessageFormat format, Limits limits) {

    private static final MessageTypes NONE = MessageTypes.of(List.of());
    private static final String JSON = "application/json";
    private static final String SPEC_VERSION = "specversion";
    private static final String BASE_64 = "data_base64";
    private static final String CONTENT_TYPE = "datacontenttype";

    private static final Pattern SCHEMA_HEADER = Pattern.compile("(?i)(ce|cloudEvents)[-_:]dataschema");

    /** An AMQP short string. */
    private static final int MOST_BYTES = 255;

    /** They steer sagas, requests, ticks and repairs, none of which cross the bridge. */
    private static final Pattern OWN_EXTENSIONS = Pattern.compile(
            "returnaddress|reply(to|correlation|bare)|saga(id|step|attempt|undoes|newround|repeats)|tidings(tick|run)");

    /** @throws IllegalArgumentException if the message cannot be stored, or has no identity */
    IncomingMessage encode(String queue, Received received, Predicate<String> hasCodec) {
        try {
            if (received.body().length > limits.maxBytes())
                throw new IllegalArgumentException(
                        "the body has " + received.body().length + " bytes; the limit is " + limits.maxBytes());
            var body = new IncomingMessage(
                    queue, "", queue, MessageProperties.none().contentType(JSON), received.body());
            var fields = fieldsOf(body, received);
            boolean isCloudEvent = fields.containsKey(SPEC_VERSION);
            var base64 = isCloudEvent ? fields.get(BASE_64) : null;
            var message = isCloudEvent ? fromBody(body, base64, received) : fromApplication(received);
            boolean isCoded = isCloudEvent
                    ? base64 != null && !fields.getOrDefault(CONTENT_TYPE, "").contains("json")
                    : hasCodec.test(message.type());
            if (!isCloudEvent && !isCoded && received.body().length == 0)
                throw new IllegalArgumentException("the body is empty. For an event without data, pass {}");
            var properties = propertiesOf(message, received).contentType(isCoded ? CodedBody.CONTENT_TYPE : JSON);
            return new IncomingMessage(queue, "", queue, properties, message.data());
        } catch (IllegalArgumentException | InvalidMessageException e) {
            throw new IllegalArgumentException("Cannot accept the message for " + queue + ": " + e.getMessage(), e);
        }
    }

    private Map<String, String> fieldsOf(IncomingMessage body, Received received) {
        try {
            return format.fields(body, Set.of(SPEC_VERSION, BASE_64, CONTENT_TYPE));
        } catch (InvalidMessageException e) {
            if (e.reason() == Reason.MALFORMED && received.source() != null) return Map.of();
            throw e;
        }
    }

    private Message<byte[]> fromBody(IncomingMessage body, @Nullable String base64, Received received) {
        Message<?> event;
        try {
            event = format.decode(body, NONE);
        } catch (UnknownTypeException e) {
            event = e.envelope();
        }
        var extensions = new HashMap<>(event.extensions());
        extensions.keySet().removeIf(OWN_EXTENSIONS.asMatchPredicate());
        var bytes = base64 != null ? Base64.getDecoder().decode(base64) : dataOf(body);
        var builder = completed(Message.builder(event.id(), event.source(), event.type(), bytes), received);
        if (!event.time().equals(Message.UNKNOWN_TIME)) builder.time(event.time());
        if (event.subject() != null) builder.subject(event.subject());
        return builder.dataschema(event.dataschema())
                .correlationId(event.correlationId())
                .causationId(event.causationId())
                .extensions(extensions)
                .build();
    }

    private byte[] dataOf(IncomingMessage body) {
        var data = format.rawData(body);
        return data.equals("null") ? new byte[0] : data.getBytes(UTF_8);
    }

    private Message<byte[]> fromApplication(Received received) {
        var source = received.source();
        var id = received.id();
        var type = received.type();
        if (source == null)
            throw new IllegalArgumentException(
                    "the body is no CloudEvent, because it has no specversion. For bare data, use ForeignMessage.of(…)");
        if (id == null || id.isEmpty())
            throw new IllegalArgumentException("it has no id, so a duplicate could not be detected");
        if (type == null) throw new IllegalArgumentException("it has no type");
        requireShort("type", type);
        return completed(Message.builder(id, withType(uriOf(source), type), type, received.body()), received)
                .dataschema(schemaOf(type, received))
                .build();
    }

    /** The version decides which upcasters run. A header that names another type was copied from another message. */
    private static @Nullable URI schemaOf(String type, Received received) {
        for (var header : received.headers().entrySet())
            if (SCHEMA_HEADER.matcher(header.getKey()).matches()
                    && header.getValue().matches(Pattern.quote("urn:tidings:schema:" + type + ":") + "[0-9.]+"))
                return URI.create(header.getValue());
        return null;
    }

    /** Other programs often give a payment and its refund the same id. The inbox knows only the source and the id. */
    private URI withType(URI source, String type) {
        if (source.equals(ownSource)) return source; // a copy of an own event must stay a duplicate
        return URI.create(source + (source.getRawFragment() == null ? "#" : "/") + URLEncoder.encode(type, UTF_8));
    }

    private Message.Builder<byte[]> completed(Message.Builder<byte[]> builder, Received received) {
        return builder.time(requireNonNull(received.time())).subject(received.subject());
    }

    private static URI uriOf(String source) {
        try {
            return new URI(source);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(
                    "the source '" + LogText.of(source) + "' is no URI, such as urn:billing", e);
        }
    }

    /** The archive takes the source from the app id. */
    private static MessageProperties propertiesOf(Message<?> message, Received received) {
        var source = message.source().toString();
        requireShort("type", message.type());
        requireShort("source", source);
        Map<String, Object> headers = BinaryHeaders.of(message);
        received.headers().forEach((name, value) -> {
            requireShort("name of a header", name);
            if (name.startsWith(CodedBody.BINARY_HEADER)) CodedBody.requireBinaryHeader(name, value);
            boolean isBrokenTrace = AttributeRules.isTrace(name) && !AttributeRules.isExtensionValue(value);
            if (PassedHeaders.isOfApplication(name) && !isBrokenTrace) headers.put(name, value);
        });
        BinaryHeaders.requireSize(message, headers, "Pass fewer or shorter headers");
        return new MessageProperties(
                JSON,
                null,
                message.id(),
                message.correlationId(),
                null,
                message.type(),
                source,
                message.time(),
                headers);
    }

    private static void requireShort(String what, String text) {
        if (!AttributeRules.isSubject(text) || text.getBytes(UTF_8).length > MOST_BYTES)
            throw new IllegalArgumentException("the " + what + " must be 1 to " + MOST_BYTES
                    + " bytes without control characters, not '" + LogText.of(text) + "'");
    }
}
