package dev.tidings;

import java.util.List;

/**
 * A handler for several messages at a time, which can write them with one statement. Otherwise as {@link MessageHandler}.
 *
 * @see Subscription#onBatch
 */
@FunctionalInterface
public interface BatchHandler<T> {

    /**
     * Handles all messages of a list. Each takes effect once, but may be in several calls that roll back.
     *
     * @param messages at least one, in the order of their arrival. The list is unmodifiable
     * @param tx has a correlation only if the list has one message. To continue the chain of a message, publish with
     *     {@link PublishOptions#correlation(Correlation)}
     * @throws Exception to roll back. Tidings then tries each half of the list. Only a message that fails alone uses an
     *     attempt
     */
    void on(List<Message<T>> messages, Transaction tx) throws Exception;
}
