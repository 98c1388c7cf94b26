package dev.tidings.internal.consumer.pipeline;

import static java.util.Objects.requireNonNull;

import dev.tidings.BatchHandler;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.internal.consumer.concurrency.BreakerGate;
import dev.tidings.internal.consumer.intake.Content;
import dev.tidings.internal.consumer.intake.Deduplication.Handled;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.context.CauseMarks;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.handler.Handling;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.text.HiddenTexts;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.monitoring.MessageTracing.HandledMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One transaction with several messages. Used by one thread at a time. */
abstract sealed class Batch {

    static final int NONE = -1;
    static final int IN_LIST = -2;

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    final Pipeline parts;
    final List<Item> items;
    final List<Runnable> logLines = new ArrayList<>();
    private final List<Item> handled = new ArrayList<>();
    private final List<@Nullable Throwable> swallowed = new ArrayList<>(); // for each handled message
    private volatile int failed = NONE; // a handler has a thread of its own

    record Item(InboundMessage inbound, Content content, Message<?> message) {}

    private Batch(Pipeline parts, List<Item> items) {
        this.parts = parts;
        this.items = items;
    }

    /** Runs the handlers of some items in one {@link #transact transaction}. */
    abstract List<Item> run(HandlerCall call) throws Exception;

    /** Returns whether the items that the commit has left out may share the next transaction. */
    abstract boolean hasSequel();

    /** Returns the index of the message whose handler has failed, {@link #IN_LIST}, or {@link #NONE} after the commit. */
    int commitTo(List<InboundMessage> done) throws Exception {
        long began = parts.report().begin();
        var first = items.getFirst();
        try {
            parts.calls().run(first.message(), handlerOf(first).settings(), this::run);
        } catch (InterruptedException | HandlerTimeoutException e) {
            throw e;
        } catch (Exception e) {
            if (failed == NONE
                    || e instanceof NotBegunException
                    || parts.isOutage().test(e)) throw e;
            if (failed == IN_LIST)
                log.info(
                        "list failed, queue={} messages={}; retry in halves: {}",
                        parts.queue(),
                        items.size(),
                        LogText.of(e));
            else
                log.info(
                        "handler failed in a batch, {}; retry alone: {}",
                        items.get(failed).message(),
                        LogText.of(e));
            return failed;
        }
        for (var item : handled) done.add(item.inbound());
        for (var item : handled) parts.deduplication().committed(item.inbound(), item.message());
        logLines.forEach(Runnable::run);
        parts.report().handledTogether(messages(handled), swallowed, began);
        return NONE;
    }

    /** The calls of the handlers. */
    interface Filling {
        void of(UnitOfWork.Batch transaction) throws Exception;
    }

    /** A failed commit may quote the values of any message. */
    List<Item> transact(HandlerCall call, Filling filling) throws Exception {
        try {
            return commit(call, filling);
        } catch (Exception e) {
            for (var each : messages(items)) HiddenTexts.hideData(e, each.data(), each.subject());
            throw e;
        }
    }

    private List<Item> commit(HandlerCall call, Filling filling) throws Exception {
        return call.unitOfWork().callAll(transaction -> {
            // The application's Transactions may run the work again, and only the last run commits.
            handled.clear();
            swallowed.clear();
            logLines.clear();
            filling.of(transaction);
            var noted = handled.stream()
                    .map(each -> new Handled(each.inbound(), each.message()))
                    .toList();
            parts.deduplication().note(transaction::connection, noted);
            return handled;
        });
    }

    /** Runs the handler of the items from one index up to another. */
    void add(int from, int to, HandlerCall call, UnitOfWork.Batch transaction, Callable<Object> handler)
            throws Exception {
        call.continueWith(items.get(from).message());
        failed = to - from > 1 ? IN_LIST : from;
        new UsedKeys().during(handler::call);
        failed = NONE;
        handled.addAll(items.subList(from, to));
        var failure = transaction.failures().takeOfHandler();
        while (swallowed.size() < handled.size()) swallowed.add(failure);
    }

    Handling.Bound handlerOf(Item item) {
        return parts.handlers().of(item.message(), item.inbound().incoming());
    }

    Message<?> messageFor(Item item, UnitOfWork.Batch transaction) {
        var message = item.inbound().forHandler(item.content(), transaction::connection);
        UsedKeys.see(message.data(), message.subject());
        return parts.received(message, item.inbound());
    }

    @SuppressWarnings("unchecked") // each handler is registered under the class of its record
    Object handle(Item item, MessageHandler<?> handler, UnitOfWork.Batch transaction) throws Exception {
        var message = (Message<Object>) messageFor(item, transaction);
        Interception.Work<Object> part = preparation -> transaction.part(message.correlation(), tx -> {
            preparation.in(tx);
            parts.deduplication().deriveIds(tx, message);
            ((MessageHandler<Object>) handler).on(message, tx);
            return message;
        });
        var interception = parts.calls().interception();
        Callable<Object> work = () ->
                interception.surroundsHandlers() ? interception.around(message, part) : part.run(Interception.NOTHING);
        return LogContext.inBatch(
                message, parts.tracing(), () -> CauseMarks.around(parts.queue(), List.of(message), work));
    }

    static List<Message<?>> messages(List<Item> items) {
        return items.stream().<Message<?>>map(Item::message).toList();
    }

    /** A batch that the application has asked for. It has one span, and its handlers may take lists. */
    static final class OfApplication extends Batch {

        OfApplication(Pipeline parts, List<Item> items) {
            super(parts, items);
        }

        @Override
        boolean hasSequel() {
            return true;
        }

        @Override
        List<Item> run(HandlerCall call) throws Exception {
            var all = new HandledMessages(parts.queue(), messages(items), 1, false);
            return parts.tracing().handle(all, () -> transact(call, transaction -> fill(transaction, call)));
        }

        private void fill(UnitOfWork.Batch transaction, HandlerCall call) throws Exception {
            var settings = handlerOf(items.getFirst()).settings();
            for (int i = 0, next; i < items.size(); i = next) {
                next = endOfList(i);
                var list = items.subList(i, next);
                if (!handlerOf(items.get(i)).settings().equals(settings)) continue;
                if (i > 0 && !transaction.prepareNext()) break;
                add(i, next, call, transaction, () -> handleAll(list, transaction));
            }
        }

        /** Returns the index after the messages that go to their handler together with this one. */
        private int endOfList(int first) {
            var item = items.get(first);
            int end = first + 1;
            if (listHandlerOf(item) == null || !parts.calls().interception().allowsLists()) return end;
            while (end < items.size() && handlerOf(items.get(end)).equals(handlerOf(item))) end++;
            return end;
        }

        private @Nullable BatchHandler<?> listHandlerOf(Item item) {
            return parts.handlers().ofList(item.message(), item.inbound().incoming());
        }

        @SuppressWarnings("unchecked") // each handler is registered under the class of its record
        private Object handleAll(List<Item> list, UnitOfWork.Batch transaction) throws Exception {
            var first = list.getFirst();
            if (list.size() == 1) // a batched subscription has no breaker
            return handle(
                        first,
                        handlerOf(first)
                                .handler()
                                .by(BreakerGate.Permit.FREE, first.inbound().incoming()),
                        transaction);
            var messages = list.stream()
                    .map(item -> (Message<Object>) messageFor(item, transaction))
                    .toList();
            var handler = (BatchHandler<Object>) requireNonNull(listHandlerOf(first));
            Interception.Work<Object> work = preparation -> transaction.partWithoutCause(tx -> {
                preparation.in(tx);
                handler.on(messages, tx);
                return list;
            });
            return CauseMarks.around(
                    parts.queue(),
                    messages,
                    () -> LogContext.inSpan(
                            parts.tracing(), () -> parts.calls().interception().around(messages.getFirst(), work)));
        }
    }

    /** A batch of a {@link JointHandler}. The application has not asked for it, so each message stays in its own trace. */
    static final class Joint extends Batch {

        private final JointHandler joint;

        Joint(Pipeline parts, List<Item> items, JointHandler joint) {
            super(parts, items);
            this.joint = joint;
        }

        @Override
        boolean hasSequel() {
            return false;
        }

        @Override
        List<Item> run(HandlerCall call) throws Exception {
            return transact(call, transaction -> {
                var prepared = joint.prepare(
                        messages(items), transaction.connection(), line -> logLines.add(LogContext.kept(line)));
                for (var each : new TreeMap<>(prepared).entrySet()) {
                    int i = each.getKey();
                    var one = new HandledMessages(
                            parts.queue(), List.of(items.get(i).message()), 1, false);
                    add(
                            i,
                            i + 1,
                            call,
                            transaction,
                            () -> parts.tracing()
                                    .handle(one, () -> handle(items.get(i), each.getValue(), transaction)));
                }
            });
        }
    }
}
