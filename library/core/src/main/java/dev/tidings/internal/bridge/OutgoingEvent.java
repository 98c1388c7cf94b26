package dev.tidings.internal.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.tidings.ForwardedEvent;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.RawData;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.publish.KeyedPublish;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.store.PendingMessage;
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
        incoming.properties().headers().forEach((name, value) -> {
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
        attributes.put("datacontenttype", "application/json");
        attributes.forEach((name, value) -> json.add(quoted(name) + ":" + quoted(value)));
        return json.add("\"data\":" + data()).toString();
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

    /** Returns the event as its publisher gave it to the service's own broker. */
    PendingMessage asPublished() {
        var given = incoming.properties();
        var headers = new HashMap<>(given.headers());
        headers.keySet().removeIf(name -> !PassedHeaders.isOfMessage(name));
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
                headers);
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
