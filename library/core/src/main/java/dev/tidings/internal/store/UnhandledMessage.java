package dev.tidings.internal.store;

import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.spi.IncomingMessage;
import org.jspecify.annotations.Nullable;

/**
 * A message that has not taken effect: as it came, with the attributes that could be read.
 *
 * @param key null if unreadable
 * @param subject null if missing or unreadable
 * @param blocks whether later messages of its subject wait for it
 * @param place its place among the messages that block its subject
 */
public record UnhandledMessage(
        IncomingMessage incoming,
        @Nullable InboxKey key,
        @Nullable String type,
        @Nullable String subject,
        @Nullable String correlationId,
        boolean blocks,
        ChainPlace place) {

    public UnhandledMessage {
        requireNonNull(incoming, "incoming");
        if (blocks && subject == null) throw new IllegalArgumentException("a message without a subject cannot block");
    }

    public UnhandledMessage(
            IncomingMessage incoming,
            @Nullable InboxKey key,
            @Nullable String type,
            @Nullable String subject,
            @Nullable String correlationId,
            boolean blocks) {
        this(incoming, key, type, subject, correlationId, blocks, ChainPlace.LAST);
    }

    /** Returns this message as one that blocks a subject. */
    public UnhandledMessage blocking(String subject, ChainPlace place) {
        return new UnhandledMessage(incoming, key, type, subject, correlationId, true, place);
    }

    /** Returns this message as one for which no other waits. */
    public UnhandledMessage blockingNothing() {
        return new UnhandledMessage(incoming, key, type, subject, correlationId, false);
    }

    /** Returns a message that could be read. */
    public static UnhandledMessage of(IncomingMessage incoming, Message<?> message, boolean ordered) {
        return new UnhandledMessage(
                incoming,
                InboxKey.of(incoming.queue(), message),
                message.type(),
                message.subject(),
                message.correlationId(),
                ordered && message.subject() != null);
    }

    /** Returns a message that could not be read, with the attributes from the transport. */
    public static UnhandledMessage unreadable(IncomingMessage incoming) {
        var properties = incoming.properties();
        return new UnhandledMessage(incoming, null, properties.type(), null, properties.correlationId(), false);
    }

    public String queue() {
        return incoming.queue();
    }
}
