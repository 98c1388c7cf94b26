package dev.tidings.internal.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.tidings.ForwardedEvent;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.RawData;
import dev.tidings.internal.codec.CodedBody;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.publish.KeyedPublish;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.OutgoingMessage;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The event that a forwarder gives its sink.
 *
 * @param exchange that of the forwarder's pattern
 * @param brokers those of the instance that forwards it
 */
record OutgoingEvent(
        Message<RawData> message, IncomingMessage incoming, String exchange, MessageFormat format, OtherBrokers brokers)
        implements ForwardedEvent {

    @Override
    public String key() {
        return requireNonNullElse(orderKey(), id());
    }

    private @Nullable String orderKey() {
        var subject = subject();
        return subject != null ? subject : incoming.properties().text(KeyedPublish.ORDER_HEADER);
    }

    @Override
    public Map<String, String> headers() {
        var passed = new HashMap<String, String>();
        headersAsPublished().forEach((name, value) -> {
            boolean isText = value instanceof String || value instanceof Number || value instanceof Boolean;
            if (isText && PassedHeaders.isOfApplication(name)) passed.put(name, value.toString());
        });
        return Map.copyOf(passed);
    }

    @Override
    public String cloudEvent() {
        if (isCloudEvent()) return new String(incoming.body(), UTF_8).replaceFirst("^\uFEFF", "");
        var json = new StringJoiner(",", "{", "}");
        var attributes = new TreeMap<>(BinaryHeaders.attributesOf(message));
        if (message.time().equals(Message.UNKNOWN_TIME)) attributes.remove("time");
        attributes.put("datacontenttype", isCoded() ? CodedBody.CONTENT_TYPE : "application/json");
        attributes.forEach((name, value) -> json.add(quoted(name) + ":" + quoted(value)));
        return json.add(quoted(isCoded() ? "data_base64" : "data") + ":" + data())
                .toString();
    }

    @Override
    public byte[] bytes() {
        return isCoded() ? incoming.body().clone() : data().getBytes(UTF_8);
    }

    private boolean isCoded() {
        return CodedBody.isIn(incoming.properties());
    }

    private boolean isCloudEvent() {
        var type = incoming.properties().contentType();
        if (type != null && type.startsWith("application/cloudevents")) return true;
        return !BinaryHeaders.areIn(incoming.properties())
                && !format.fields(incoming, Set.of("specversion")).isEmpty();
    }

    private static String quoted(String text) {
        var json = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') json.append('\\').append(c);
            else if (c < ' ') json.append("\\u").append(HexFormat.of().toHexDigits(c));
            else json.append(c);
        }
        return json.append('"').toString();
    }

    /** Kafka delivers the binary headers of a codec as bytes. */
    private Map<String, Object> headersAsPublished() {
        var headers = new HashMap<String, Object>();
        incoming.properties().headers().forEach((name, value) -> {
            if (!PassedHeaders.isOfMessage(name)) return;
            if (isCoded() && value instanceof byte[] bytes) CodedBody.put(headers, name, bytes);
            else if (isCoded() && value instanceof String text && text.indexOf('\0') >= 0)
                CodedBody.put(headers, name, text.getBytes(UTF_8));
            else headers.put(name, value);
        });
        return headers;
    }

    /** Returns the event as its publisher gave it to the service's own broker. */
    PendingMessage asPublished() {
        var given = incoming.properties();
        // AMQP keeps only the seconds of a timestamp.
        var time = message.time().equals(Message.UNKNOWN_TIME) ? null : message.time();
        var properties = new MessageProperties(
                given.contentType(),
                given.contentEncoding(),
                id(),
                given.correlationId(),
                null,
                given.type(),
                given.appId(),
                time,
                headersAsPublished());
        // A message that came straight to the queue has the queue's name as its routing key.
        var raw = message.data();
        var routingKey = raw.exchange().isEmpty() ? type() : raw.routingKey();
        return new PendingMessage(
                new OutgoingMessage(exchange, routingKey, properties, incoming.body()), orderKey(), false);
    }

    @Override
    public String toString() {
        return message.toString();
    }
}
