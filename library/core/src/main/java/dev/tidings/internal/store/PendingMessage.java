package dev.tidings.internal.store;

import static java.util.Objects.requireNonNull;

import dev.tidings.spi.OutgoingMessage;
import java.util.HashMap;
import org.jspecify.annotations.Nullable;

/**
 * An encoded message that waits to be published.
 *
 * @param subject messages with the same subject leave in order; null means no order
 * @param mustRoute whether the message needs a queue: commands, replies, and events that require a subscriber. Without
 *     one, it is held
 * @param linking null if the store must not link the message
 */
public record PendingMessage(
        OutgoingMessage message,
        @Nullable String subject,
        boolean mustRoute,
        @Nullable Linking linking) {

    /**
     * The wish for an {@link EventLink}.
     *
     * @param hasNewId whether the transaction has made the id. Any other id may have a link already
     * @param isAtCommit whether the store must wait with the subject's lock, because the transaction goes on
     */
    public record Linking(boolean hasNewId, boolean isAtCommit) {}

    /** Creates a message that needs no link, or has it already. */
    public PendingMessage(OutgoingMessage message, @Nullable String subject, boolean mustRoute) {
        this(message, subject, mustRoute, null);
    }

    public PendingMessage {
        requireNonNull(message, "message");
    }

    /** Returns this message for a transaction whose commit Tidings does not see. */
    public PendingMessage linkedAtCommit() {
        return linking == null
                ? this
                : new PendingMessage(message, subject, mustRoute, new Linking(linking.hasNewId(), true));
    }

    /** Returns this message as it leaves, with the text of its link. */
    public PendingMessage linked(String link) {
        var headers = new HashMap<>(message.properties().headers());
        headers.put(EventLink.HEADER, link);
        var linked = new OutgoingMessage(
                message.exchange(), message.routingKey(), message.properties().headers(headers), message.body());
        return new PendingMessage(linked, subject, mustRoute);
    }

    @Override
    public String toString() {
        var properties = message.properties();
        return properties.type() + " id=" + properties.messageId() + " correlation=" + properties.correlationId();
    }
}
