package dev.tidings.spi;

import static java.util.Objects.requireNonNull;

import dev.tidings.MessageProperties;
import dev.tidings.internal.text.LogText;

/**
 * A received message: its origin and its bytes.
 *
 * @param queue the queue that delivered it
 * @param exchange the exchange where it was published; empty means the default exchange
 * @param body not a copy: do not change it
 */
@SuppressWarnings("ArrayRecordComponent") // a body goes from the socket to the decoder untouched
public record IncomingMessage(
        String queue, String exchange, String routingKey, MessageProperties properties, byte[] body) {

    public IncomingMessage {
        requireNonNull(queue, "queue");
        requireNonNull(exchange, "exchange");
        requireNonNull(routingKey, "routingKey");
        requireNonNull(properties, "properties");
        requireNonNull(body, "body");
    }

    @Override
    public String toString() {
        return queue + " id=" + LogText.of(properties.messageId()) + " (" + body.length + " bytes)";
    }
}
