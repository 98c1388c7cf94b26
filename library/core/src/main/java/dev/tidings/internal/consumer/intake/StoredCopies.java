package dev.tidings.internal.consumer.intake;

import dev.tidings.Message;
import dev.tidings.Transaction;
import dev.tidings.internal.consumer.intake.Deduplication.HandledMeanwhileException;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.spi.store.Failure;
import java.sql.SQLException;

/**
 * The messages of one queue that wait in the store, as its consumer sees them. By default there is no store, and so no
 * message has a claim. Thread-safe.
 */
public interface StoredCopies {

    StoredCopies NONE = new StoredCopies() {};

    /** Begins to bring back the messages that are due. */
    default void start(ReturnReader.Receiver receiver) {}

    /** Returns whether a stored message may test a half-open circuit breaker. */
    default boolean mayHaveProbe() {
        return false;
    }

    /** Admits a message that is no duplicate. */
    default Admission begin(InboundMessage inbound, Message<?> message) throws InterruptedException {
        return Admission.HANDLE;
    }

    /**
     * Removes the stored copy of a message in the handler's transaction, so that those behind it come next.
     *
     * @return false if the caller must {@link #settle} the message after the commit
     * @throws HandledMeanwhileException if the claim is lost; the transaction must roll back
     */
    default boolean settleIn(Transaction tx, InboundMessage inbound) throws SQLException, HandledMeanwhileException {
        return true;
    }

    /** Does the same in a transaction of its own. Returns false if the claim is lost. */
    default boolean settle(InboundMessage inbound) throws Exception {
        return true;
    }

    /** Returns whether a delivery keeps its place in the order when it moves to the store. */
    default boolean canPostpone() {
        return false;
    }

    /** Stores a delivery that the inbox has not seen take effect. Returns false if the inbox must be asked again. */
    default boolean postpone(InboundMessage inbound, DeduplicationResult known, Failure note)
            throws InterruptedException {
        throw new IllegalStateException("no store can take " + inbound);
    }
}
