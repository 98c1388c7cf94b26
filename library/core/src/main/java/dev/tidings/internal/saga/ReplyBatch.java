package dev.tidings.internal.saga;

import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Transaction;
import dev.tidings.internal.consumer.pipeline.JointHandler;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.store.SagaStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Locks the sagas of several replies with one statement. It waits for no lock, so batches cannot deadlock, and a busy
 * saga holds up no other. Only the first reply to a saga joins, because the next one must see its change.
 */
record ReplyBatch(SagaStore store, Reply reply) implements JointHandler {

    /** Applies a reply to its locked saga. */
    interface Reply {
        void to(SagaStore.Locked locked, Message<?> message, Transaction tx, Executor logging) throws Exception;
    }

    @Override
    public Map<Integer, MessageHandler<Object>> prepare(
            List<Message<?>> messages, Connection transaction, Executor afterCommit) throws SQLException {
        var firstReplies = new LinkedHashMap<UUID, Integer>();
        for (int i = 0; i < messages.size(); i++) {
            var saga = SagaTimeout.in(messages.get(i)) != null ? null : sagaOf(messages.get(i));
            if (saga != null) firstReplies.putIfAbsent(saga, i);
        }
        var handlers = new HashMap<Integer, MessageHandler<Object>>();
        for (var locked : store.lockAllFree(transaction, List.copyOf(firstReplies.keySet())))
            handlers.put(
                    firstReplies.get(locked.saga().id()), (message, tx) -> reply.to(locked, message, tx, afterCommit));
        return handlers;
    }

    /** A reply is in time if it is in the queue before the timeout, even if a batch has left it over. */
    @Override
    public @Nullable Predicate<Message<?>> mustFollow(Message<?> message) {
        var saga = SagaTimeout.in(message) != null ? sagaOf(message) : null;
        return saga == null ? null : earlier -> saga.equals(sagaOf(earlier));
    }

    /** Returns null for an invalid address. */
    private static @Nullable UUID sagaOf(Message<?> message) {
        try {
            var address = ReturnAddress.of(message);
            return address == null ? null : UUID.fromString(address.saga());
        } catch (RuntimeException invalid) {
            return null;
        }
    }
}
