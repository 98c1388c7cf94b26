package dev.tidings.internal.consumer.intake;

import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.Ordering;
import dev.tidings.StoreException;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.internal.consumer.intake.Deduplication.HandledMeanwhileException;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Unhandled;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.store.Failure;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The copies of one queue's messages in the table {@code unhandled}. Thread-safe. */
public record UnhandledCopies(
        QueueOrder order, Unhandled unhandled, ReturnReader returns, Followers followers, UnitOfWork unitOfWork)
        implements StoredCopies {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    @Override
    public void start(ReturnReader.Receiver receiver) {
        returns.start(receiver);
    }

    @Override
    public boolean mayHaveProbe() {
        return !returns.lacksProbe();
    }

    /** Stores the message first if an earlier attempt may have ended with its process, so that attempts are counted. */
    @Override
    public Admission begin(InboundMessage inbound, Message<?> message) throws InterruptedException {
        if (!inbound.redelivered()) return Admission.HANDLE;
        var claim = fromStore(() -> unhandled.messages().begin(order.stored(inbound), ReturnReader.LEASE));
        if (claim == null) return takeOverOrSkip(inbound, message);
        log.info("message redelivered, {}; the store counts its attempts from now on", message);
        return new Admission.Stored(() -> returns.adopt(claim));
    }

    /** Later messages do not wait for a stored copy that blocks nothing. So its first attempt moves with the delivery. */
    Admission takeOverOrSkip(InboundMessage inbound, Message<?> message) throws InterruptedException {
        if (order.ordering() == Ordering.SKIP && inbound.redelivered()) {
            var claim = fromStore(() -> unhandled.messages().takeOver(inbound.unhandled(false), ReturnReader.LEASE));
            if (claim != null) return new Admission.Stored(() -> returns.adopt(claim));
        }
        log.info("duplicate skipped, {}; the store has the message, or it has taken effect", message);
        return Admission.SKIP;
    }

    /** Stores a delivery as a dead letter without an id, because the inbox has another copy under that id. */
    Admission parkCopy(InboundMessage inbound, Admission.OtherRun why) throws InterruptedException {
        var copy = inbound.unhandled(false);
        var letter =
                new UnhandledMessage(copy.incoming(), null, copy.type(), copy.subject(), copy.correlationId(), false);
        park(inbound, letter, why.asFailure(1));
        return Admission.SKIP;
    }

    void park(InboundMessage inbound, UnhandledMessage letter, Failure failure) throws InterruptedException {
        fromStore(() -> {
            unhandled.messages().store(letter, failure);
            return letter;
        });
        log.warn("parked {} after {} attempts: {}: {}", inbound, 1, failure.reason(), failure.detail());
    }

    /** Returns whether the delivery corrects a stored message, which has now given up its id. */
    boolean freeIdFor(InboundMessage inbound) throws InterruptedException {
        return fromStore(() -> unhandled.messages().freeIdFor(order.stored(inbound)));
    }

    /** Stores a delivery behind an earlier message of its subject. Returns false if there is none any more. */
    boolean waitBehind(InboundMessage inbound, DeduplicationResult known) throws InterruptedException {
        if (order.linkOf(inbound) != null) {
            followers.store(List.of(inbound), List.of(known));
            return true;
        }
        return fromStore(() -> unhandled.messages().waitBehind(order.stored(inbound)));
    }

    /** Stores an event at the place of its time. Returns null if it needs no place. */
    @Nullable
    Admission sortIn(InboundMessage inbound, Message<?> message) throws InterruptedException {
        var mixed = inbound.mixedWith();
        var place = mixed == null ? null : order.placeOf(inbound);
        if (mixed == null || place == null) return null;
        var rank = mixed.add(requireNonNull(inbound.subject()), place, message.id());
        if (rank instanceof MixedReturns.Rank.Unknown(var otherId)) return new Admission.OrderUnknown(otherId);
        var known = rank instanceof MixedReturns.Rank.First ? DeduplicationResult.UNSEEN : DeduplicationResult.BLOCKED;
        postpone(inbound, known, MixedReturns.WAIT);
        return Admission.SKIP;
    }

    /** Above READ COMMITTED, the transaction may not see the messages that wait behind this one. */
    @Override
    public boolean settleIn(Transaction tx, InboundMessage inbound) throws SQLException, HandledMeanwhileException {
        var claim = inbound.claim();
        if (claim == null) return true;
        if (unitOfWork.isOfFramework()
                && tx.connection().getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED) return false;
        if (unhandled.returns().settle(tx.connection(), claim)) return true;
        throw new HandledMeanwhileException();
    }

    @Override
    public boolean settle(InboundMessage inbound) throws Exception {
        var claim = inbound.claim();
        return claim == null
                || unitOfWork.bookkeeping().call(null, tx -> unhandled.returns().settle(tx.connection(), claim));
    }

    @Override
    public boolean canPostpone() {
        return order.ordering() != Ordering.SKIP;
    }

    @Override
    public boolean postpone(InboundMessage inbound, DeduplicationResult known, Failure note)
            throws InterruptedException {
        if (known == DeduplicationResult.WAITING) return !freeIdFor(inbound);
        if (known != DeduplicationResult.UNSEEN && waitBehind(inbound, known)) return true;
        return fromStore(() -> {
            unhandled.messages().store(order.stored(inbound), note);
            return true;
        });
    }

    /** A call to the store. */
    interface Call<R extends @Nullable Object> {
        R now() throws SQLException, InterruptedException;
    }

    static <R extends @Nullable Object> R fromStore(Call<R> call) throws InterruptedException {
        try {
            return call.now();
        } catch (SQLException e) {
            if (DatabaseOutage.isUnstorable(e))
                throw new InvalidMessageException(
                        Reason.UNSTORABLE, "the database cannot hold it: " + e.getMessage(), e);
            throw DatabaseOutage.unavailableOr(e, () -> new StoreException("the inbox refused a statement", e));
        }
    }
}
