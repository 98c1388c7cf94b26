package dev.tidings.spi;

import dev.tidings.Transaction;

/**
 * The messages of one transaction, held until its owner releases them, just before the commit. For frameworks that
 * begin and end transactions themselves. Not thread-safe: it belongs to the thread of the transaction.
 */
public interface PendingBatch extends Transaction {

    /**
     * Releases the messages as one batch, in the order of the calls. With an outbox, this stores them in the
     * transaction. Without one, it publishes them and waits for the broker's confirms. From then on, each further
     * message leaves at the call.
     *
     * @throws dev.tidings.UnavailableException if a message was not stored or confirmed; roll back the transaction
     */
    void release();

    /**
     * Releases the messages as {@link #release()} does.
     *
     * @param before runs before the batch leaves, and before each further message, to write changes that a persistence
     *     context still holds. Messages that it publishes leave with the batch
     */
    void release(Runnable before);

    /**
     * Tells the relay that the messages are committed, so that they leave at once and not a little later. Nothing can
     * be published here afterwards.
     */
    void committed();

    /** Returns whether no message is pending. */
    boolean isEmpty();

    /** Returns the number of pending messages. */
    int size();

    /** Sets whether further messages are dropped, including scheduled ones and cancellations. */
    void setMuted(boolean isMuted);

    /**
     * Removes the pending messages after the first {@code size}, because the work that published them has rolled back.
     */
    void removeAfter(int size);
}
