package dev.tidings.internal.consumer.pipeline;

import static java.util.Objects.requireNonNull;

import dev.tidings.BatchHandler;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.MessageInterceptor.Preparation;
import dev.tidings.Subscription;
import dev.tidings.internal.consumer.concurrency.BreakerGate;
import dev.tidings.internal.consumer.intake.Content;
import dev.tidings.internal.consumer.intake.IdempotentReceiver;
import dev.tidings.internal.consumer.intake.IdempotentReceiver.HandledMeanwhileException;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.context.CauseMarks;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.recurring.TickTurns;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.internal.transaction.TransactionSettings;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.monitoring.MessageTracing;
import dev.tidings.spi.monitoring.MessageTracing.HandledMessages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles several messages in one transaction. If a handler fails, the batch splits at its message. The failure
 * of a list names no message, so the batch splits in the middle. Messages that are
 * unreadable, redelivered, duplicates, ticks or failed are left to be handled alone. Thread-safe.
 */
public final class BatchRunner {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final int NONE = -1;
    private static final int IN_LIST = -2;

    private final String queue;
    private final IdempotentReceiver receiver;
    private final Handlers handlers;
    private final HandlerCalls calls;
    private final MessageTracing tracing;
    private final AttemptReport report;
    private final @Nullable JointHandler joint;
    private final Predicate<Throwable> isOutage;

    /** The parts that a batch shares with single messages. */
    public record Parts(
            IdempotentReceiver receiver,
            Handlers handlers,
            HandlerCalls calls,
            MessageTracing tracing,
            AttemptReport report) {}

    /**
     * @param joint null for the application's handlers, whose receiver has a memory
     * @param isOutage whether a failure would also hit the other messages
     */
    public BatchRunner(String queue, Parts parts, @Nullable JointHandler joint, Predicate<Throwable> isOutage) {
        this.queue = queue;
        this.receiver = parts.receiver();
        this.handlers = parts.handlers();
        this.calls = parts.calls();
        this.tracing = parts.tracing();
        this.report = parts.report();
        this.joint = joint;
        this.isOutage = isOutage;
    }

    private record Item(InboundMessage inbound, Content content, Message<?> message) {}

    /** Returns false if each message needs a transaction of its own. */
    public boolean canShare() {
        return calls.interception().sharing() != Interception.Sharing.NONE;
    }

    /** Returns the groups of messages that may share a transaction. The other messages must be handled alone. */
    public List<List<InboundMessage>> groupsOf(List<InboundMessage> messages) {
        var fresh = messages.stream().filter(each -> !each.redelivered()).toList();
        if (fresh.size() < 2) return List.of();
        var interception = calls.interception();
        boolean needsOneContext = interception.sharing() == Interception.Sharing.SAME_CONTEXT
                || (handlers.takeLists() && interception.surroundsHandlers());
        if (!needsOneContext) return List.of(fresh);
        return byContext(fresh).stream().filter(same -> same.size() > 1).toList();
    }

    /** Leaves out messages whose context cannot be read. They fail alone. */
    private Collection<List<InboundMessage>> byContext(List<InboundMessage> messages) {
        var groups = new LinkedHashMap<Map<String, String>, List<InboundMessage>>();
        for (var inbound : messages) {
            var message = inbound.content().message();
            if (message == null) continue;
            try {
                groups.computeIfAbsent(contextOf(message, inbound), any -> new ArrayList<>())
                        .add(inbound);
            } catch (InvalidMessageException e) {
                log.debug("left out of a batch, {}: {}", message, LogText.of(e));
            }
        }
        return groups.values();
    }

    private Map<String, String> contextOf(Message<?> message, InboundMessage inbound) {
        return calls.interception()
                .propagation()
                .contextOf(received(message, inbound).extensions());
    }

    private Message<?> received(Message<?> message, InboundMessage inbound) {
        return calls.interception()
                .propagation()
                .received(message, inbound.incoming().properties());
    }

    /**
     * @param messages one of the {@linkplain #groupsOf groups}
     * @param mayBegin asked before each transaction, because a stop or a pause can begin during an earlier one
     * @return the messages that took effect
     */
    @SuppressWarnings("CatchingUnchecked") // an Error of one handler must not leave the others unsettled
    public List<InboundMessage> run(List<InboundMessage> messages, BooleanSupplier mayBegin) {
        if (Thread.currentThread().isInterrupted()) return List.of();
        var done = new ArrayList<InboundMessage>();
        try {
            commitAll(inOrderOfLocks(receiver.unseen(plain(messages), Item::message)), 2, done, mayBegin);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Throwable e) {
            log.info("batch failed, queue={} messages={}; retry one by one: {}", queue, messages.size(), LogText.of(e));
        }
        return done;
    }

    /**
     * The messages before a failed one get only one more transaction.
     *
     * @param fewest the smallest number of messages for a transaction
     */
    private void commitAll(List<Item> items, int fewest, List<InboundMessage> done, BooleanSupplier mayBegin)
            throws Exception {
        var rest = items;
        while (rest.size() >= fewest && mayBegin.getAsBoolean()) {
            int failed = new Run(rest).commitTo(done);
            if (failed == NONE && joint == null) { // the transaction may have left messages out
                rest = rest.stream()
                        .filter(item -> !done.contains(item.inbound()) && isHere(item.inbound()))
                        .toList();
                continue;
            }
            if (failed == NONE || !mayBegin.getAsBoolean()) return;
            if (failed == IN_LIST) {
                int middle = rest.size() / 2;
                commitAll(plain(inbound(rest.subList(0, middle))), 1, done, mayBegin);
                commitAll(plain(inbound(rest.subList(middle, rest.size()))), 1, done, mayBegin);
                return;
            }
            var before = plain(inbound(rest.subList(0, failed)));
            if (before.size() >= fewest && new Run(before).commitTo(done) != NONE) return;
            rest = rest.subList(failed + 1, rest.size()).stream()
                    .filter(item -> isHere(item.inbound()))
                    .toList();
        }
    }

    private List<Item> inOrderOfLocks(List<Item> items) {
        var handler = joint;
        if (handler == null) return items;
        return items.stream()
                .sorted(Comparator.comparing(item -> handler.lockOf(item.message())))
                .toList();
    }

    private static List<InboundMessage> inbound(List<Item> items) {
        return items.stream().map(Item::inbound).toList();
    }

    private static List<Message<?>> messages(List<Item> items) {
        return items.stream().<Message<?>>map(Item::message).toList();
    }

    /** A delivery that has gone must stay out, because it may be behind an earlier one that the broker has back. */
    private static boolean isHere(InboundMessage inbound) {
        return inbound.open() && !inbound.isRecalled();
    }

    private static List<Item> plain(List<InboundMessage> messages) {
        var plain = new ArrayList<Item>();
        for (var inbound : messages) {
            if (inbound.claim() != null || inbound.redelivered() || !isHere(inbound)) continue;
            var content = inbound.contentForAttempt();
            if (content.message() != null && content.failure() == null && !TickTurns.mustRunAlone(content.message()))
                plain.add(new Item(inbound, content, content.message()));
        }
        return plain;
    }

    private Handling.Bound handlerOf(Item item) {
        return handlers.of(item.message(), item.inbound().incoming());
    }

    private @Nullable BatchHandler<?> listHandlerOf(Item item) {
        return handlers.ofList(item.message(), item.inbound().incoming());
    }

    private TransactionSettings settingsOf(Item item) {
        return handlerOf(item).settings();
    }

    /** One transaction. */
    private final class Run {
        private final List<Item> items;
        private final List<Runnable> logLines = new ArrayList<>();
        private final List<@Nullable Throwable> swallowed = new ArrayList<>(); // for each handled message
        private volatile int failed = NONE; // a handler with a timeout has a thread of its own

        Run(List<Item> items) {
            this.items = items;
        }

        /** Returns the index of the message whose handler has failed, {@link #IN_LIST}, or {@link #NONE} after the commit. */
        int commitTo(List<InboundMessage> done) throws Exception {
            long began = report.begin();
            List<Item> handled;
            try {
                handled = calls.run(items.getFirst().message(), settingsOf(items.getFirst()), this::transact);
            } catch (InterruptedException | HandlerTimeoutException e) {
                throw e;
            } catch (Exception e) {
                if (failed == NONE || e instanceof NotBegunException || isOutage.test(e)) throw e;
                if (failed == IN_LIST)
                    log.info(
                            "list failed, queue={} messages={}; retry in halves: {}",
                            queue,
                            items.size(),
                            LogText.of(e));
                else
                    log.info(
                            "handler failed in a batch, {}; retry alone: {}",
                            items.get(failed).message(),
                            LogText.of(e));
                return failed;
            }
            done.addAll(inbound(handled));
            for (var item : handled) receiver.committed(item.message());
            logLines.forEach(Runnable::run);
            report.handledTogether(messages(handled), swallowed, began);
            return NONE;
        }

        private List<Item> transact(HandlerCall call) throws Exception {
            Callable<List<Item>> transaction = () -> call.unitOfWork().callAll(batch -> handleAll(batch, call));
            if (joint != null) return transaction.call();
            return tracing.handle(new HandledMessages(queue, messages(items), 1, false), transaction);
        }

        private List<Item> handleAll(UnitOfWork.Batch batch, HandlerCall call) throws Exception {

            var prepared = joint == null
                    ? null
                    : joint.prepare(messages(items), batch.connection(), line -> logLines.add(LogContext.kept(line)));
            var handled = new ArrayList<Item>();
            for (int i = 0, next; i < items.size(); i = next) {
                next = endOfList(i);
                var list = items.subList(i, next);
                var item = items.get(i);
                var own = prepared == null ? null : prepared.get(i);
                if (prepared != null && own == null) continue;
                if (!settingsOf(item).equals(settingsOf(items.getFirst()))) continue;
                if (joint == null && !handled.isEmpty() && !batch.prepareNext()) break;
                call.continueWith(item.message());
                failed = list.size() > 1 ? IN_LIST : i;
                if (list.size() > 1) new UsedKeys().during(() -> handleList(list, batch));
                else new UsedKeys().during(() -> own == null ? handle(item, null, batch) : inOwnSpan(item, own, batch));
                failed = NONE;
                handled.addAll(list);
                var failure = batch.failures().takeOfHandler();
                while (swallowed.size() < handled.size()) swallowed.add(failure);
            }
            if (!receiver.rememberAll(batch.connection(), messages(handled))) throw new HandledMeanwhileException();
            return handled;
        }

        /** Returns the index after the messages that go to their handler together with this one. */
        private int endOfList(int first) {
            var item = items.get(first);
            int end = first + 1;
            if (listHandlerOf(item) == null || !calls.interception().allowsLists()) return end;
            while (end < items.size() && handlerOf(items.get(end)).equals(handlerOf(item))) end++;
            return end;
        }
    }

    @SuppressWarnings("unchecked") // each handler is registered under the class of its record
    private List<Item> handleList(List<Item> list, UnitOfWork.Batch batch) throws Exception {
        var messages = list.stream()
                .map(item -> (Message<Object>)
                        received(item.inbound().forHandler(item.content(), batch::connection), item.inbound()))
                .toList();
        var handler = (BatchHandler<Object>) requireNonNull(listHandlerOf(list.getFirst()));
        Interception.Work<List<Item>> work = preparation -> batch.partWithoutCause(tx -> {
            preparation.in(tx);
            handler.on(messages, tx);
            return list;
        });
        return CauseMarks.around(
                messages,
                () -> LogContext.inSpan(tracing, () -> calls.interception().around(messages.getFirst(), work)));
    }

    /** The application has not asked for this batch, so each message stays in its own trace. */
    private Message<?> inOwnSpan(Item item, MessageHandler<Object> own, UnitOfWork.Batch batch) throws Exception {
        var handled = new HandledMessages(queue, List.of(item.message()), 1, false);
        return tracing.handle(handled, () -> handle(item, own, batch));
    }

    /** @param own null for the handler of the subscription */
    private Message<?> handle(Item item, @Nullable MessageHandler<Object> own, UnitOfWork.Batch batch)
            throws Exception {
        var message = received(item.inbound().forHandler(item.content(), batch::connection), item.inbound());
        var handler = own != null
                ? own
                : handlerOf(item)
                        .handler() // a batched subscription has no breaker
                        .by(BreakerGate.Permit.FREE, item.inbound().incoming());
        var interception = calls.interception();
        Callable<Message<?>> work = () -> interception.surroundsHandlers()
                ? interception.around(message, preparation -> handle(message, handler, preparation, batch))
                : handle(message, handler, Interception.NOTHING, batch);
        return LogContext.inBatch(message, tracing, () -> CauseMarks.around(List.of(message), work));
    }

    @SuppressWarnings("unchecked") // each handler is registered under the class of its record
    private <T> Message<T> handle(
            Message<T> message, MessageHandler<?> handler, Preparation preparation, UnitOfWork.Batch batch)
            throws Exception {
        return batch.part(message.correlation(), part -> {
            preparation.in(part);
            OwnedTransaction.deriveIds(part, receiver.originOf(message));
            ((MessageHandler<T>) handler).on(message, part);
            return message;
        });
    }
}
