package dev.tidings.internal.consumer.intake;

import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.Ordering;
import dev.tidings.StoreException;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.internal.inbox.InboxKeeper;
import dev.tidings.internal.inbox.LinkedInbox;
import dev.tidings.internal.inbox.MessageIdentity;
import dev.tidings.internal.inbox.SlowestPartition;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.publish.StableIds;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.Broker;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.store.Claimed;
import dev.tidings.spi.store.DeduplicationResult;
import dev.tidings.spi.store.Inbox;
import dev.tidings.spi.store.InboxKey;
import dev.tidings.spi.store.Unhandled;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets each message take effect once. It looks for duplicates before the handler runs, and commits the key of the
 * message together with the effect. Thread-safe.
 *
 * @see <a href="https://www.enterpriseintegrationpatterns.com/patterns/messaging/IdempotentReceiver.html">Idempotent Receiver</a>
 */
public final class IdempotentReceiver {

    private static final String TOO_OLD = "too-old-to-deduplicate";

    private static final Admission HANDLE = new Admission.Handle();
    private static final Admission DUPLICATE = new Admission.Duplicate();
    private static final Admission SKIP = new Admission.Skip();

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final String queue;
    private final Ordering ordering;
    private final boolean blocking;
    private final UnitOfWork unitOfWork;
    private final @Nullable Memory memory;
    private final @Nullable Unhandled unhandled;
    private final @Nullable FirstCopies firstCopies;
    private volatile @Nullable LookAhead ahead;
    private volatile @Nullable Memory receipts;
    private final Map<MessageIdentity, CountDownLatch> underWay = new ConcurrentHashMap<>();

    /** The inbox with its reader and its keeper, which all consumers share. */
    public record Memory(Inbox inbox, SharedInboxQuery looks, InboxKeeper keeper, Environment environment) {

        public static Memory of(Inbox inbox, Duration retention, Broker broker, Environment environment) {
            var keeper = new InboxKeeper(inbox, retention, new SlowestPartition(broker, environment));
            return new Memory(inbox, new SharedInboxQuery(inbox), keeper, environment);
        }

        String consumerOf(String queue, @Nullable String type) {
            return inbox instanceof LinkedInbox linked ? linked.consumerOf(queue, type) : queue;
        }

        InboxKey keyOf(String queue, Message<?> message) {
            return InboxKey.of(consumerOf(queue, message.type()), message);
        }

        /** Adds the keys that the inbox lacks. */
        boolean note(Connection transaction, String queue, List<Message<?>> messages) throws SQLException {
            return inbox.add(
                    transaction,
                    messages.stream().map(each -> keyOf(queue, each)).toList());
        }
    }

    /**
     * @param memory null if messages are handled at least once
     * @param unhandled null without a store
     */
    public IdempotentReceiver(
            String queue,
            Ordering ordering,
            UnitOfWork unitOfWork,
            @Nullable Memory memory,
            @Nullable Unhandled unhandled) {
        this.queue = queue;
        this.ordering = ordering;
        this.blocking = ordering == Ordering.BLOCK;
        this.unitOfWork = unitOfWork;
        this.memory = memory;
        this.unhandled = unhandled;
        this.firstCopies = memory == null || blocking ? null : new FirstCopies(memory.environment());
    }

    /** Lets queries also ask for waiting deliveries. Only for a queue whose messages all take turns, in any order. */
    public void lookAhead(LookAhead ahead) {
        this.ahead = ahead;
    }

    /** Notes handled messages for the audit, although the queue detects its duplicates itself. */
    public void keepReceipts(Memory shared) {
        receipts = shared;
    }

    /** Returns null if a handler's messages get random ids. Without the inbox, each copy has effects of its own. */
    public StableIds.@Nullable Origin originOf(Message<?> message) {
        if (memory == null || !unitOfWork.hasStableIds()) return null;
        return StableIds.Origin.ofMessage(firstQueueOf(message), message);
    }

    /** Returns the name of the queue that first handled the type of this message. A rename does not change it. */
    public String firstQueueOf(Message<?> message) {
        return memory != null && memory.inbox() instanceof LinkedInbox linked
                ? linked.firstNameOf(queue, message.type())
                : queue;
    }

    /**
     * Waits until this instance handles no other copy of the message, and runs the work. A later copy then finds the
     * effect.
     */
    public <R> R inTurn(Message<?> message, Callable<R> work) throws Exception {
        if (memory == null) return work.call();
        var key = MessageIdentity.of(InboxKey.of(queue, message));
        var mine = new CountDownLatch(1);
        for (var other = underWay.putIfAbsent(key, mine); other != null; other = underWay.putIfAbsent(key, mine))
            other.await();
        try {
            return work.call();
        } finally {
            var early = ahead;
            if (early != null) early.turnEnded(key.id());
            if (firstCopies != null) firstCopies.saw(message);
            underWay.remove(key);
            mine.countDown();
        }
    }

    /** Decides whether the handler runs for a message. This is a cheap first check; {@link #remember} is exact. */
    public Admission admit(InboundMessage inbound, Message<?> message) throws Exception {
        if (memory == null) return begin(inbound, message);
        var claim = inbound.claim();
        if (claim != null) return isHandled(claim, message, memory) ? skipDuplicate(inbound, message) : HANDLE;
        var sought = sought(message);
        boolean hasOwnInbox = sought.key().consumer().equals(queue); // linked queues may each get a first copy
        if (firstCopies != null && hasOwnInbox && firstCopies.isFirst(inbound, message)) return HANDLE;
        var early = ahead;
        if (early != null && early.isUnseen(inbound, sought.key(), memory.looks())) return begin(inbound, message);
        return switch (fromStore(() -> memory.looks().look(sought, early))) {
            case SEEN -> skipDuplicate(inbound, message);
            case WAITING -> isCorrection(inbound) ? admit(inbound, message) : takeOverOrSkip(inbound, message);
            case FORGOTTEN -> tooOld(message);
            case BLOCKED -> waitsBehind(inbound, message) ? SKIP : begin(inbound, message);
            case UNSEEN -> begin(inbound, message);
        };
    }

    private boolean isCorrection(InboundMessage inbound) throws InterruptedException {
        var store = unhandled;
        return store != null && fromStore(() -> store.messages().freeIdFor(inbound.unhandled(blocking)));
    }

    private Inbox.Sought sought(Message<?> message) {
        return new Inbox.Sought(requireNonNull(memory).keyOf(queue, message), blocking ? message.subject() : null);
    }

    /** Returns whether a copy of a stored message has taken effect. */
    private boolean isHandled(Claimed claim, Message<?> message, Memory memory) throws InterruptedException {
        var kept = claim.message().key();
        if (kept == null) return isInInbox(message, memory); // it was unreadable when it was stored
        // A bare message can get another source while it waits.
        boolean hasOtherSource =
                !kept.source().equals(InboxKey.of(queue, message).source());
        return claim.handled() || (hasOtherSource && isInInbox(message, memory));
    }

    private boolean isInInbox(Message<?> message, Memory memory) throws InterruptedException {
        var sought = Inbox.Sought.of(memory.keyOf(queue, message));
        return fromStore(() -> memory.looks().look(sought)) == DeduplicationResult.SEEN;
    }

    /** Stores the message first if an earlier attempt may have ended with its process, so that attempts are counted. */
    private Admission begin(InboundMessage inbound, Message<?> message) throws InterruptedException {
        var store = unhandled;
        if (store == null || !inbound.redelivered()) return HANDLE;
        var claim = fromStore(() -> store.messages().begin(inbound.unhandled(blocking), ReturnReader.LEASE));
        if (claim == null) return takeOverOrSkip(inbound, message);
        log.info("message redelivered, {}; the store counts its attempts from now on", message);
        return new Admission.Stored(claim);
    }

    /** Later messages do not wait for a stored copy that blocks nothing. So its first attempt moves with the delivery. */
    private Admission takeOverOrSkip(InboundMessage inbound, Message<?> message) throws InterruptedException {
        var store = unhandled;
        if (store == null || ordering != Ordering.SKIP || !inbound.redelivered()) return skipStored(message);
        var claim = fromStore(() -> store.messages().takeOver(inbound.unhandled(false), ReturnReader.LEASE));
        return claim == null ? skipStored(message) : new Admission.Stored(claim);
    }

    private boolean waitsBehind(InboundMessage inbound, Message<?> message) throws InterruptedException {
        var messages = requireNonNull(unhandled).messages();
        boolean waits = fromStore(() -> messages.waitBehind(inbound.unhandled(blocking)));
        if (waits)
            log.info("message waits behind an earlier one, {} subject={}", message, LogText.of(message.subject()));
        return waits;
    }

    private static Admission skipStored(Message<?> message) {
        log.info("duplicate skipped, {}; the store has the message, or it has taken effect", message);
        return SKIP;
    }

    static Admission.Refuse tooOld(Message<?> message) {
        return new Admission.Refuse(TOO_OLD, "its time " + message.time() + " is older than the inbox remembers");
    }

    /**
     * Notes in the handler's transaction that a message took effect.
     *
     * @return false if the caller must {@link #settle} the message after the commit. Above READ COMMITTED, the
     *     transaction may not see the messages that wait behind it
     * @throws HandledMeanwhileException if another copy took effect since {@link #admit}; this transaction must roll
     *     back. The store may also report this later, by a {@link LastWrites.DuplicateException}
     */
    public boolean remember(Transaction tx, InboundMessage inbound, Message<?> message)
            throws SQLException, HandledMeanwhileException {
        if ((memory != null || receipts != null) && !rememberAll(tx.connection(), List.of(message)))
            throw new HandledMeanwhileException();
        var claim = inbound.claim();
        if (claim == null) return true;
        if (unitOfWork.isOfFramework()
                && tx.connection().getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED) return false;
        if (requireNonNull(unhandled).returns().settle(tx.connection(), claim)) return true;
        throw new HandledMeanwhileException();
    }

    /** Returns the messages that have not taken effect and wait for no other, each once. Without a memory, all. */
    public <T> List<T> unseen(List<T> items, Function<T, Message<?>> messageOf) throws InterruptedException {
        if (items.isEmpty() || memory == null) return items;
        var sought = items.stream().map(item -> sought(messageOf.apply(item))).toList();
        var inbox = memory.inbox();
        var results = fromStore(() -> inbox.look(sought));
        var unseen = new ArrayList<T>();
        var known = new HashSet<MessageIdentity>();
        for (int i = 0; i < items.size(); i++)
            if (results.get(i) == DeduplicationResult.UNSEEN
                    && known.add(MessageIdentity.of(sought.get(i).key()))) unseen.add(items.get(i));
        return unseen;
    }

    /**
     * Notes in a transaction that several messages took effect.
     *
     * @return false if one took effect before; the transaction must roll back. The store may also report this later
     */
    public boolean rememberAll(Connection transaction, List<Message<?>> messages) throws SQLException {
        var noted = receipts;
        if (noted != null) noted.note(transaction, queue, messages);
        if (memory == null) return true;
        var keys = messages.stream()
                .map(each -> requireNonNull(memory).keyOf(queue, each))
                .toList();
        var inbox = memory.inbox();
        return LastWrites.held(transaction, () -> inbox.add(transaction, keys));
    }

    /** Reports a commit, so that the inbox knows how far this consumer has come. */
    public void committed(Message<?> message) {
        if (firstCopies != null) firstCopies.saw(message);
        // The queue for replies to a retired version would keep the inbox from forgetting.
        var kept = receipts != null && !ReturnAddress.isQueue(queue) ? receipts : memory;
        if (kept != null) kept.keeper().handled(InboxKey.of(queue, message));
    }

    /**
     * Skips a message whose transaction has given way to another. A stored message stays unless the inbox has its key: a
     * claim that the transaction did not find proves no effect.
     */
    public void skipIfHandled(InboundMessage inbound, Message<?> message) throws Exception {
        if (inbound.claim() == null || (memory != null && isInInbox(message, memory))) skipDuplicate(inbound, message);
        else logTakenOver(message);
    }

    private static void logTakenOver(Message<?> message) {
        log.info("message skipped, {}; another instance has it, or a person has resolved it", message);
    }

    private Admission skipDuplicate(InboundMessage inbound, Message<?> message) throws Exception {
        var known = memory;
        // The publisher's archive may have only this later copy, so the inbox must remember as long.
        if (known != null && !message.time().equals(TimeOrderedIds.timeOf(message.id())) && unitOfWork.hasStableIds())
            unitOfWork.bookkeeping().call(null, tx -> known.note(tx.connection(), queue, List.of(message)));
        if (settle(inbound)) log.info("duplicate skipped, {}; the message has taken effect", message);
        else logTakenOver(message);
        return DUPLICATE;
    }

    /** Removes a message that took effect from the store, so that those behind it come next. False without its claim. */
    public boolean settle(InboundMessage inbound) throws Exception {
        var claim = inbound.claim();
        return claim == null
                || unitOfWork
                        .bookkeeping()
                        .call(null, tx -> requireNonNull(unhandled).returns().settle(tx.connection(), claim));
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

    /** Another copy of a message took effect while its handler ran. */
    public static final class HandledMeanwhileException extends Exception {

        private static final long serialVersionUID = 1;

        public HandledMeanwhileException() {
            super("another copy took effect meanwhile", null, false, false);
        }
    }
}
