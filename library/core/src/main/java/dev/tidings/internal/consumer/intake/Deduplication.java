package dev.tidings.internal.consumer.intake;

import dev.tidings.Message;
import dev.tidings.Transaction;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.transaction.LastWrites;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Admits the messages of one queue, and notes in the commit that they take effect. By default it remembers nothing, so
 * each copy of a message is handled. Thread-safe.
 */
public interface Deduplication {

    /** Decides whether the handler runs. This is a cheap first check, and {@link #note} is exact. */
    Admission admit(InboundMessage inbound, Message<?> message) throws Exception;

    /** Runs the admission and the attempt. It may first wait for another copy of the message. */
    default <R> R inTurn(Message<?> message, Callable<R> work) throws Exception {
        return work.call();
    }

    /** Returns what is known about a message, and changes nothing. */
    default DeduplicationResult lookUp(InboundMessage inbound, Message<?> message) throws InterruptedException {
        return DeduplicationResult.UNSEEN;
    }

    /** Parks a delivery that a {@linkplain #lookUp lookup} has found, if it only has the id of the found one. */
    default void parkUnlessCopy(InboundMessage inbound, Message<?> message, DeduplicationResult known)
            throws InterruptedException {}

    /** Returns the messages that have not taken effect and wait for no other. */
    default <T> List<T> unseen(List<T> items, Function<T, InboundMessage> inboundOf) throws InterruptedException {
        return items;
    }

    /** Stores those of a subject's linked deliveries that cannot be handled yet, and returns them unsettled. */
    default List<InboundMessage> storeFollowers(List<InboundMessage> deliveries) throws InterruptedException {
        return List.of();
    }

    /** Gives the messages that a handler publishes the same ids in each attempt, if the service wants that. */
    default void deriveIds(Transaction tx, Message<?> cause) {}

    /** Returns the name of the queue that first handled the type of this message. A rename does not change it. */
    default String firstNameOf(String queue, Message<?> message) {
        return queue;
    }

    /** A message whose handler has run. */
    record Handled(InboundMessage inbound, Message<?> message) {}

    /**
     * Notes in a transaction that messages take effect.
     *
     * @throws HandledMeanwhileException if one took effect before; the transaction must roll back. The store may also
     *     report this later, by a {@link LastWrites.DuplicateException}
     */
    default void note(Supplier<Connection> transaction, List<Handled> messages)
            throws SQLException, HandledMeanwhileException {}

    /** Reports the commit of a message. */
    default void committed(InboundMessage inbound, Message<?> message) {}

    /** Reports a failed attempt. Its cause may be a failover that has lost earlier commits too. */
    default void failed() {}

    /** Settles a message whose transaction has given way to another, if there is proof of its effect. */
    default void skipIfHandled(InboundMessage inbound, Message<?> message) throws Exception {
        IdempotentReceiver.logTakenOver(message);
    }

    /** Another copy of a message took effect while its handler ran. */
    final class HandledMeanwhileException extends Exception {
        private static final long serialVersionUID = 1;

        HandledMeanwhileException() {
            super("another copy took effect meanwhile", null, false, false);
        }
    }
}
