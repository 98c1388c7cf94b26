package dev.tidings.internal.publish;

import dev.tidings.MessageProperties;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.OutgoingMessage;
import java.util.HashMap;

/** What the publisher knows of other copies of a message. It is a hint: the inbox's unique key still decides (ADR 43). */
public enum Copy {
    /** The transaction has made its id, and nobody has sent it before. */
    FIRST("first"),
    /** An instance may have died while it handled the message from memory. */
    REPEATED("repeated");

    public static final String HEADER = "tidings-copy";

    private final String value;

    Copy(String value) {
        this.value = value;
    }

    public boolean marks(MessageProperties properties) {
        return value.equals(properties.headers().get(HEADER));
    }

    public PendingMessage mark(PendingMessage pending) {
        var message = pending.message();
        var headers = new HashMap<>(message.properties().headers());
        headers.put(HEADER, value);
        var marked = new OutgoingMessage(
                message.exchange(), message.routingKey(), message.properties().headers(headers), message.body());
        return new PendingMessage(marked, pending.subject(), pending.mustRoute());
    }

    /** Returns the properties for a further copy. */
    public static MessageProperties unmarked(MessageProperties properties) {
        if (!properties.headers().containsKey(HEADER)) return properties;
        var headers = new HashMap<>(properties.headers());
        headers.remove(HEADER);
        return properties.headers(headers);
    }
}
