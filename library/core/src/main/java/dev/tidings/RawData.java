package dev.tidings;

import static java.util.Objects.requireNonNull;

/**
 * The undecoded data of a message, for a {@linkplain Subscription#onPattern handler of a pattern}. No upcaster has changed
 * it, and {@link Personal} values are still encrypted.
 *
 * @param exchange the exchange to which the message was published; empty if it was sent straight to the queue
 * @param routingKey the routing key with which it was published
 * @param text the data as the publisher wrote it, without the attributes. In JSON, it is one well-formed value: the text
 *     {@code null} if the message has no data. The body of a {@link Codec} is a JSON string in Base64
 */
public record RawData(String exchange, String routingKey, String text) {

    public RawData {
        requireNonNull(exchange, "exchange");
        requireNonNull(routingKey, "routingKey");
        requireNonNull(text, "text");
    }

    /** Omits the text: personal data must not reach a log. */
    @Override
    public String toString() {
        return "RawData[exchange=" + exchange + ", routingKey=" + routingKey + ", " + text.length() + " characters]";
    }
}
