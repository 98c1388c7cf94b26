package dev.tidings.internal.publish;

import dev.tidings.MessageProperties;
import dev.tidings.internal.text.OrderKey;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.store.PendingMessage;
import java.sql.Connection;
import java.util.HashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the order of one transaction's messages that have no subject (ADR 40). The first one travels by its id, as a
 * lone one does. The others name this id as their key: in the outbox in place of a subject, and then in a header. So they
 * all share a lane, a partition, and a line in an ordered consumer. Not thread-safe.
 */
public final class TransactionOrder {
    public static final String HEADER = "tidings-order";

    private @Nullable String key;

    /** Each {@code join} has an owner of its own, so only the connection tells that two belong together. */
    void shareBy(Connection connection) {
        key = Integer.toHexString(System.identityHashCode(connection));
    }

    /** Lets the following messages have an order of their own. */
    void restart() {
        key = null;
    }

    PendingMessage next(PendingMessage pending) {
        if (pending.subject() != null || ReplyAddress.isReply(pending) || KeyedPublish.isForSaga(pending))
            return pending;
        if (key != null) return new PendingMessage(pending.message(), OrderKey.asSubject(key), pending.mustRoute());
        key = pending.message().properties().messageId();
        return pending;
    }

    /** Returns the message as it goes to the broker. */
    static PendingMessage onWire(PendingMessage pending) {
        var key = OrderKey.in(pending.subject());
        if (key == null) return pending;
        var message = pending.message();
        var headers = new HashMap<>(message.properties().headers());
        headers.put(HEADER, key);
        return new PendingMessage(
                new OutgoingMessage(
                        message.exchange(),
                        message.routingKey(),
                        message.properties().headers(headers),
                        message.body()),
                key,
                pending.mustRoute());
    }

    /** Returns the line of a received message that has no subject, or null. */
    public static @Nullable String lineOf(MessageProperties received) {
        var key = received.text(HEADER);
        if (key == null) key = received.messageId();
        return key == null ? null : OrderKey.asSubject(key);
    }
}
