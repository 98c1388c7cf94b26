package dev.tidings.internal.consumer.pipeline;

import dev.tidings.Message;
import dev.tidings.MessageHandler;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A handler of Tidings whose messages may share a transaction without the inbox, because its own tables detect
 * duplicates. On an ordered queue, {@link #mustFollow} replaces the order of subjects. It runs no code
 * of the application that has an effect.
 */
public interface JointHandler extends QueueKind.Rules {

    /**
     * Prepares the transaction of a batch.
     *
     * @param afterCommit takes log lines of the handlers. It drops them if the batch rolls back
     * @return the handler for each message, by its index. Messages without one are handled alone afterwards
     */
    Map<Integer, MessageHandler<Object>> prepare(
            List<Message<?>> messages, Connection transaction, Executor afterCommit) throws SQLException;

    /** Returns the text by which a batch sorts its messages, so that all batches wait for their locks in one order. */
    default String lockOf(Message<?> message) {
        return "";
    }

    /**
     * Returns which earlier deliveries of this instance must end before the message is handled; null for none. Such a
     * message must get no handler from {@link #prepare}.
     */
    default @Nullable Predicate<Message<?>> mustFollow(Message<?> message) {
        return null;
    }

    @Override
    default DeliveryOrder orderOf(SubjectLines.Parts parts) {
        return new EarlierFirst(this, parts.order().isAsked(), parts.workers(), parts.environment());
    }

    @Override
    default BatchRunner batchesOf(int size, Pipeline pipeline) {
        return new BatchRunner(size, pipeline, this::lockOf, (parts, items) -> new Batch.Joint(parts, items, this));
    }

    @Override
    default boolean keepsTicksApart() {
        return false;
    }
}
