package dev.tidings.spi;

import static java.util.Objects.requireNonNull;

import dev.tidings.MessageProperties;
import dev.tidings.internal.text.LogText;

/**
 * A message to publish: its destination and its bytes. Always persistent.
 *
 * @param exchange empty means the default exchange; the routing key is then the name of a queue
 * @param body not a copy: do not change it
 */
@SuppressWarnings("ArrayRecordComponent") // a body goes from the encoder to the socket untouched
public record OutgoingMessage(String exchange, String routingKey, MessageProperties properties, byte[] body) {

    public OutgoingMessage {
        requireNonNull(exchange, "exchange");
        requireNonNull(routingKey, "routingKey");
        requireNonNull(properties, "properties");
        requireNonNull(body, "body");
    }

    @Override
    public String toString() {
        var target = exchange.isEmpty() ? routingKey : exchange + "/" + routingKey;
        return target + " id=" + LogText.of(properties.messageId()) + " (" + body.length + " bytes)";
    }
}
