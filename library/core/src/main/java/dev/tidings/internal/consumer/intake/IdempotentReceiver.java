package dev.tidings.internal.consumer.intake;

import static dev.tidings.internal.consumer.intake.UnhandledCopies.fromStore;
import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.internal.inbox.MessageIdentity;
import dev.tidings.internal.publish.StableIds;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.internal.transaction.UnitOfWork;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets each message take effect once. It looks for duplicates before the handler runs, and commits the key of the
 * message together with the effect. Thread-safe.
 *
 * @see <a href="https://www.enterpriseintegrationpatterns.com/patterns/messaging/IdempotentReceiver.html">Idempotent Receiver</a>
 */
public final class IdempotentReceiver implements Deduplication {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final String queue;
    private final InboxMemory memory;
    private final UnhandledCopies copies;
    private final UnitOfWork unitOfWork;
    private final FirstCopies firstCopies;
    private final InboxQuestions questions;
    private final LookAhead ahead;
    private final OtherRuns runs;
    private final ReusedIds reused;
    private final Map<MessageIdentity, CountDownLatch> underWay = new ConcurrentHashMap<>();

    /** @param waiting returns the first waiting deliveries, if they all take turns in any order; otherwise none */
    public IdempotentReceiver(
            QueueSubscription subscription,
            InboxMemory memory,
            UnhandledCopies copies,
            UnitOfWork unitOfWork,
            IntFunction<List<InboundMessage>> waiting) {
        this.queue = subscription.queue();
        this.reused =
                new ReusedIds(queue, memory, copies, subscription.identity().skipsReusedIds());
        this.memory = memory;
        this.copies = copies;
        this.unitOfWork = unitOfWork;
        this.firstCopies = new FirstCopies(memory.environment());
        this.questions = new InboxQuestions(queue, memory, copies.order());
        this.runs = new OtherRuns(queue, memory);
        this.ahead = new LookAhead(queue, memory, questions, waiting);
    }

    /** Waits until this instance handles no other copy of the message. A later copy then finds the effect. */
    @Override
    public <R> R inTurn(Message<?> message, Callable<R> work) throws Exception {
        var key = MessageIdentity.of(InboxKey.of(queue, message));
        var mine = new CountDownLatch(1);
        for (var other = underWay.putIfAbsent(key, mine); other != null; other = underWay.putIfAbsent(key, mine))
            other.await();
        try {
            return work.call();
        } catch (Exception e) {
            failed();
            throw e;
        } finally {
            ahead.turnEnded(key.id());
            firstCopies.saw(message);
            underWay.remove(key);
            mine.countDown();
        }
    }

    @Override
    public Admission admit(InboundMessage inbound, Message<?> message) throws Exception {
        var claim = inbound.claim();
        var ofSplit = admitAfterSplit(inbound, message);
        if (ofSplit != null) return ofSplit;
        var otherRun = runs.contradicted(inbound, message);
        if (otherRun != null)
            return claim != null || otherRun.mayAgree() ? otherRun : copies.parkCopy(inbound, otherRun);
        if (claim != null) return admitStored(inbound, claim, message);
        var sought = questions.about(inbound, message);
        boolean isOvertaken = questions.isOvertaken(inbound, message);
        if (!isOvertaken && needsNoLookup(inbound, message, sought)) return Admission.HANDLE;
        if (!isOvertaken && ahead.isUnseen(inbound, sought)) return copies.begin(inbound, message);
        var known = fromStore(() -> memory.looks().look(sought, ahead));
        return switch (known) {
            case SEEN -> skipDuplicate(inbound, message);
            case WAITING -> {
                if (copies.freeIdFor(inbound)) yield admit(inbound, message);
                yield reused.parks(inbound, message, known) ? Admission.SKIP : copies.takeOverOrSkip(inbound, message);
            }
            case FORGOTTEN -> new Admission.TooOld(message.time());
            case BLOCKED, EARLY, UNSEEN -> isOvertaken ? Admission.OVERTAKEN : admitNew(inbound, message, known);
        };
    }

    private Admission admitNew(InboundMessage inbound, Message<?> message, DeduplicationResult known)
            throws InterruptedException {
        var sorted = copies.sortIn(inbound, message);
        if (sorted != null) return sorted;
        boolean waits = known != DeduplicationResult.UNSEEN && waitsBehind(inbound, message, known);
        return waits ? Admission.SKIP : copies.begin(inbound, message);
    }

    private Admission admitStored(InboundMessage inbound, Claimed claim, Message<?> message) throws Exception {
        if (isHandled(claim, message)) return skipDuplicate(inbound, message);
        if (questions.isOvertaken(inbound, message)) return Admission.OVERTAKEN;
        return claim.isOverdue() ? questions.admitOverdue(inbound, message) : Admission.HANDLE;
    }

    /** Returns null unless queues from before or after a split have handled the message. */
    private @Nullable Admission admitAfterSplit(InboundMessage inbound, Message<?> message) throws Exception {
        var split = memory.inbox().splitOf(queue, message.type());
        if (split.isNone()) return null;
        var handlers = fromStore(() -> memory.inbox().handlersAmong(split.queues(), message));
        if (handlers.isEmpty()) return null;
        if (split.isDoneBy(handlers)) return skipDuplicate(inbound, message);
        // A message that is stored, or must wait behind another, comes here again with its claim.
        boolean isNext =
                inbound.claim() != null ? !isInInbox(message) : lookUp(inbound, message) == DeduplicationResult.UNSEEN;
        return isNext ? new Admission.PartlyHandled(handlers) : null;
    }

    private boolean isUntouchedBySplit(Message<?> message) throws InterruptedException {
        var split = memory.inbox().splitOf(queue, message.type());
        return split.isNone()
                || fromStore(() -> memory.inbox().handlersAmong(split.queues(), message))
                        .isEmpty();
    }

    /** A first copy may have to wait behind a stored message, and linked queues may each get one. */
    private boolean needsNoLookup(InboundMessage inbound, Message<?> message, Inbox.Sought sought) {
        return questions.isNext(inbound, sought)
                && memory.inbox().consumerOf(queue, message.type()).equals(queue)
                && firstCopies.isFirst(inbound, message);
    }

    @Override
    public DeduplicationResult lookUp(InboundMessage inbound, Message<?> message) throws InterruptedException {
        var sought = questions.about(inbound, message);
        return fromStore(() -> memory.looks().look(sought));
    }

    @Override
    public void parkUnlessCopy(InboundMessage inbound, Message<?> message, DeduplicationResult known)
            throws InterruptedException {
        var unused = reused.parks(inbound, message, known);
    }

    /** Returns whether a copy of a stored message has taken effect. */
    private boolean isHandled(Claimed claim, Message<?> message) throws InterruptedException {
        var kept = claim.message().key();
        if (kept == null) return isInInbox(message); // it was unreadable when it was stored
        // A bare message can get another source while it waits.
        boolean hasOtherSource =
                !kept.source().equals(InboxKey.of(queue, message).source());
        return claim.handled() || (hasOtherSource && isInInbox(message));
    }

    private boolean isInInbox(Message<?> message) throws InterruptedException {
        var sought = Inbox.Sought.of(memory.keyOf(queue, message));
        return fromStore(() -> memory.looks().look(sought)) == DeduplicationResult.SEEN;
    }

    private boolean waitsBehind(InboundMessage inbound, Message<?> message, DeduplicationResult known)
            throws InterruptedException {
        boolean waits = copies.waitBehind(inbound, known);
        if (waits && !inbound.isStoredAsFollower())
            log.info("message waits behind an earlier one, {} subject={}", message, LogText.of(message.subject()));
        return waits;
    }

    /** Returns only the first of two copies. */
    @Override
    public <T> List<T> unseen(List<T> items, Function<T, InboundMessage> inboundOf) throws InterruptedException {
        var results = lookUpAll(items.stream().map(inboundOf).toList());
        var unseen = new ArrayList<T>();
        var known = new HashSet<MessageIdentity>();
        for (int i = 0; i < items.size(); i++) {
            var inbound = inboundOf.apply(items.get(i));
            var message = requireNonNull(inbound.decoded());
            if (results.get(i) == DeduplicationResult.UNSEEN
                    && !questions.isOvertaken(inbound, message)
                    && isUntouchedBySplit(message)
                    && runs.contradicted(inbound, message) == null
                    && known.add(MessageIdentity.of(memory.keyOf(queue, message)))) unseen.add(items.get(i));
        }
        return unseen;
    }

    private List<DeduplicationResult> lookUpAll(List<InboundMessage> decoded) throws InterruptedException {
        var sought = new ArrayList<Inbox.Sought>();
        for (var each : decoded) sought.add(questions.about(each, requireNonNull(each.decoded())));
        return sought.isEmpty() ? List.of() : fromStore(() -> memory.inbox().look(sought));
    }

    @Override
    public List<InboundMessage> storeFollowers(List<InboundMessage> deliveries) throws InterruptedException {
        var linked = deliveries.stream()
                .filter(each ->
                        each.content().message() != null && copies.order().linkOf(each) != null)
                .toList();
        var results = lookUpAll(linked);
        var waiting = new ArrayList<InboundMessage>();
        var reasons = new ArrayList<DeduplicationResult>();
        var ids = new HashSet<MessageIdentity>(); // the store would drop a second message with one id
        for (int i = 0; i < linked.size(); i++)
            if ((results.get(i) == DeduplicationResult.EARLY || results.get(i) == DeduplicationResult.BLOCKED)
                    && ids.add(MessageIdentity.of(
                            InboxKey.of(queue, requireNonNull(linked.get(i).decoded()))))) {
                waiting.add(linked.get(i));
                reasons.add(results.get(i));
            }
        if (!waiting.isEmpty()) copies.followers().store(waiting, reasons);
        return waiting;
    }

    @Override
    public void deriveIds(Transaction tx, Message<?> cause) {
        OwnedTransaction.deriveIds(tx, StableIds.Origin.ofMessage(firstNameOf(queue, cause), cause));
    }

    @Override
    public String firstNameOf(String queue, Message<?> message) {
        return memory.inbox().firstNameOf(queue, message.type());
    }

    @Override
    public void note(Supplier<Connection> transaction, List<Handled> messages)
            throws SQLException, HandledMeanwhileException {
        var connection = transaction.get();
        memory.server()
                .require(connection, messages.stream().map(Handled::inbound).toList());
        if (!LastWrites.held(connection, () -> memory.note(connection, queue, messages)))
            throw new HandledMeanwhileException();
    }

    /** Tells the inbox how far this consumer has come. */
    @Override
    public void committed(InboundMessage inbound, Message<?> message) {
        firstCopies.saw(message);
        questions.committed(inbound, message);
        memory.keeper().handled(InboxKey.of(queue, message));
    }

    @Override
    public void failed() {
        memory.server().distrust();
    }

    /** A stored message stays unless the inbox has its key: a claim that the transaction did not find proves no effect. */
    @Override
    public void skipIfHandled(InboundMessage inbound, Message<?> message) throws Exception {
        if (inbound.claim() == null || isInInbox(message)) skipDuplicate(inbound, message);
        else logTakenOver(message);
    }

    private Admission skipDuplicate(InboundMessage inbound, Message<?> message) throws Exception {
        boolean isParked = reused.parks(inbound, message, DeduplicationResult.SEEN);
        boolean isSettled = copies.settle(inbound);
        if (isParked) return Admission.SKIP;
        if (!message.time().equals(TimeOrderedIds.timeOf(message.id()))) noteCopy(message);
        if (isSettled) log.info("duplicate skipped, {}; the message has taken effect", message);
        else logTakenOver(message);
        return Admission.DUPLICATE;
    }

    /**
     * The publisher's archive may have only this later copy, so the inbox must remember as long. On a server that has lost
     * the effect, the entry would keep healing from bringing the message back.
     */
    private void noteCopy(Message<?> message) throws Exception {
        long server = fromStore(memory.server()::ask);
        if (!isInInbox(message) && isUntouchedBySplit(message)) return;
        unitOfWork.bookkeeping().call(null, tx -> {
            memory.server().require(tx.connection(), server);
            memory.noteReceipts(tx.connection(), queue, List.of(message));
            return message;
        });
    }

    static void logTakenOver(Message<?> message) {
        log.info("message skipped, {}; another instance has it, or a person has resolved it", message);
    }
}
