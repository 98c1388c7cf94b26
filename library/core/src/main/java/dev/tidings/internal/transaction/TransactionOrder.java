package dev.tidings.internal.transaction;

import dev.tidings.MessageProperties;
import dev.tidings.internal.publish.KeyedPublish;
import dev.tidings.internal.publish.ReplyAddress;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.text.OrderKey;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the order of one transaction's messages that have no subject (ADR 40). The first one travels by its id, as a
 * lone one does. The others name this id as their key: in the outbox in place of a subject, and then in a header. So they
 * all share a lane, a partition, and a line in an ordered consumer. Not thread-safe.
 */
public final class TransactionOrder {
    public static final String HEADER = KeyedPublish.ORDER_HEADER;

    private @Nullable String key;
    private @Nullable JoinedConnection joined;

    /** Each {@code join} has an owner of its own, so only the database tells that two belong together. */
    void shareBy(JoinedConnection connection) {
        joined = connection;
    }

    private static String transactionOf(Connection connection) {
        if (!PostgresDriver.isPostgres(connection)) return Integer.toHexString(System.identityHashCode(connection));
        try (var statement = connection.prepareStatement("select pg_current_xact_id()::text");
                var row = statement.executeQuery()) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            throw LastWrites.failure("the message cannot be stored in the outbox", e);
        }
    }

    /** Lets the following messages have an order of their own. */
    void restart() {
        key = null;
    }

    PendingMessage next(PendingMessage pending) {
        if (pending.subject() != null || ReplyAddress.isReply(pending) || KeyedPublish.isForSaga(pending))
            return pending;
        if (key == null && joined != null) key = transactionOf(joined.get());
        if (key != null) return new PendingMessage(pending.message(), OrderKey.asSubject(key), pending.mustRoute());
        key = pending.message().properties().messageId();
        return pending;
    }

    /** Returns the line of a received message that has no subject, or null. */
    public static @Nullable String lineOf(MessageProperties received) {
        var key = received.text(HEADER);
        if (key == null) key = received.messageId();
        return key == null ? null : OrderKey.asSubject(key);
    }
}
