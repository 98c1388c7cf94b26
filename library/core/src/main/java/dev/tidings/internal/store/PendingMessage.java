package dev.tidings.internal.store;

import static java.util.Objects.requireNonNull;

import dev.tidings.spi.OutgoingMessage;
import org.jspecify.annotations.Nullable;

/**
 * An encoded message that waits to be published.
 *
 * @param subject messages with the same subject leave in order; null means no order
 * @param mustRoute whether the message needs a queue: commands, replies, and events that require a subscriber. Without
 *     one, it is held
 */
public record PendingMessage(
        OutgoingMessage message, @Nullable String subject, boolean mustRoute) {

    public PendingMessage {
        requireNonNull(message, "message");
    }

    @Override
    public String toString() {
        var properties = message.properties();
        return properties.type() + " id=" + properties.messageId() + " correlation=" + properties.correlationId();
    }
}
