package dev.tidings;

/**
 * A handler for one type of message. It may block. It runs on a virtual thread, or on a platform thread if the
 * subscription has a {@linkplain Subscription#timeout timeout}. Tidings calls it for several messages
 * at the same time, up to the {@linkplain Subscription#concurrency(int) concurrency} of the subscription.
 *
 * <p>Each call has a new thread, unless it is part of a batch. If Tidings interrupts the thread, at a timeout or a
 * shutdown, the transaction rolls back even if the handler returns normally.
 */
@FunctionalInterface
public interface MessageHandler<T> {

    /**
     * Handles one message. It is complete when this returns. The handler may run again for the same message, for
     * example after a crash. With a store, only one run takes effect in the database, unless the subscription is
     * {@link Subscription#atLeastOnce}.
     *
     * @param tx commits after the handler returns, or rolls back and publishes nothing if it throws an exception
     * @throws Exception to try the message again, with the retries of the subscription. After the last attempt it
     *     becomes a dead letter. An {@link UnavailableException} counts as an attempt only if it repeats while the
     *     database answers. The text of the exception is logged and stored, so it must not contain personal data
     */
    void on(Message<T> message, Transaction tx) throws Exception;
}
