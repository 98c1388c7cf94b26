package dev.tidings.internal.saga;

import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.internal.consumer.pipeline.JointHandler;
import java.sql.Connection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Begins several sagas in one transaction. A duplicate waits for the transaction of its original. So the batch goes in
 * the order of the keys, or two batches could wait for each other. Only the first start of a key joins, because a store
 * need not find the instance that its own transaction has begun.
 */
record StartBatch<E>(SagaDefinition.Start<E, ?> start, Function<Executor, MessageHandler<E>> begin)
        implements JointHandler {

    @Override
    @SuppressWarnings("unchecked") // the queue has only this handler
    public Map<Integer, MessageHandler<Object>> prepare(
            List<Message<?>> messages, Connection transaction, Executor afterCommit) {
        var handler = (MessageHandler<Object>) begin.apply(afterCommit);
        var all = new HashMap<Integer, MessageHandler<Object>>();
        var keys = new HashSet<String>();
        for (int i = 0; i < messages.size(); i++) if (keys.add(lockOf(messages.get(i)))) all.put(i, handler);
        return all;
    }

    @Override
    @SuppressWarnings("unchecked") // the queue has only this event
    public String lockOf(Message<?> message) {
        try {
            return String.valueOf(start.key().apply((E) message.data()));
        } catch (RuntimeException e) { // its handler fails too, and reports it
            return "";
        }
    }
}
