package dev.tidings.internal.consumer.pipeline;

import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.MessageInterceptor.Preparation;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.internal.consumer.concurrency.BreakerGate;
import dev.tidings.internal.consumer.intake.Content;
import dev.tidings.internal.consumer.intake.IdempotentReceiver;
import dev.tidings.internal.consumer.intake.IdempotentReceiver.HandledMeanwhileException;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.publish.UnitOfWork;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.monitoring.MessageTracing;
import dev.tidings.spi.monitoring.MessageTracing.HandledMessages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles several messages in one transaction, each behind a savepoint. Messages that are unreadable, redelivered,
 * duplicates or failed are left to be handled alone. Thread-safe.
 */
public final class BatchRunner {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final String queue;
    private final IdempotentReceiver receiver;
    private final Handlers handlers;
    private final HandlerCalls calls;
    private final MessageTracing tracing;
    private final AttemptReport report;

    /** @param receiver with a memory */
    public BatchRunner(
            String queue,
            IdempotentReceiver receiver,
            Handlers handlers,
            HandlerCalls calls,
            MessageTracing tracing,
            AttemptReport report) {
        this.queue = queue;
        this.receiver = receiver;
        this.handlers = handlers;
        this.calls = calls;
        this.tracing = tracing;
        this.report = report;
    }

    private record Item(InboundMessage inbound, Content content, Message<?> message) {}

    /** @return the messages that took effect */
    public List<InboundMessage> run(List<InboundMessage> messages) {
        return switch (calls.interception().sharing()) {
            case ALL -> runTogether(messages);
            case SAME_CONTEXT ->
                byContext(messages).stream()
                        .flatMap(same -> runTogether(same).stream())
                        .toList();
            case NONE -> List.of();
        };
    }

    /** Leaves out messages whose context cannot be read. They fail alone. */
    private Collection<List<InboundMessage>> byContext(List<InboundMessage> messages) {
        var propagation = calls.interception().propagation();
        var groups = new LinkedHashMap<Map<String, String>, List<InboundMessage>>();
        for (var inbound : messages) {
            var message = inbound.content().message();
            if (message == null) continue;
            try {
                var context = propagation.contextOf(received(message, inbound).extensions());
                groups.computeIfAbsent(context, any -> new ArrayList<>()).add(inbound);
            } catch (InvalidMessageException e) {
                log.debug("left out of a batch, {}: {}", message, LogText.of(e));
            }
        }
        return groups.values();
    }

    private Message<?> received(Message<?> message, InboundMessage inbound) {
        return calls.interception()
                .propagation()
                .received(message, inbound.incoming().properties());
    }

    @SuppressWarnings("CatchingUnchecked") // an Error of one handler must not leave the others unsettled
    private List<InboundMessage> runTogether(List<InboundMessage> messages) {
        if (messages.size() < 2 || Thread.currentThread().isInterrupted()) return List.of();
        try {
            var unseen = receiver.unseen(plain(messages), Item::message);
            if (unseen.size() < 2) return List.of();
            long began = report.begin();
            var handled = new HandledMessages(
                    queue, unseen.stream().map(Item::message).toList(), 1, false);
            var done = calls.run(
                    unseen.getFirst().message(),
                    call -> tracing.handle(
                            handled, () -> call.unitOfWork().callAll(batch -> handle(unseen, batch, call))));
            for (var item : done) receiver.committed(item.message());
            report.handledTogether(done.stream().map(Item::message).toList(), began);
            return done.stream().map(Item::inbound).toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        } catch (Throwable e) {
            log.info("batch failed, queue={} messages={}; retry one by one: {}", queue, messages.size(), LogText.of(e));
            return List.of();
        }
    }

    private static List<Item> plain(List<InboundMessage> messages) {
        var plain = new ArrayList<Item>();
        for (var inbound : messages) {
            if (inbound.claim() != null || inbound.redelivered()) continue;
            var content = inbound.contentForAttempt();
            if (content.message() != null && content.failure() == null)
                plain.add(new Item(inbound, content, content.message()));
        }
        return plain;
    }

    private List<Item> handle(List<Item> items, UnitOfWork.Batch batch, HandlerCall call) throws Exception {
        var done = new ArrayList<Item>();
        for (var item : items) {
            call.continueWith(item.message());
            var savepoint = batch.goesBackToSavepoints() ? batch.connection().setSavepoint() : null;
            try {
                new UsedKeys().during(() -> handle(item, batch));
                done.add(item);
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                if (savepoint == null) throw e;
                log.info("handler failed in a batch, {}; retry alone: {}", item.message(), LogText.of(e));
                batch.connection().rollback(savepoint);
            }
        }
        if (!done.isEmpty()
                && !receiver.rememberAll(
                        batch.connection(), done.stream().map(Item::message).toList()))
            throw new HandledMeanwhileException();
        return done;
    }

    private Message<?> handle(Item item, UnitOfWork.Batch batch) throws Exception {
        var message = received(item.inbound().forHandler(item.content(), batch::connection), item.inbound());
        var interception = calls.interception();
        return LogContext.inBatch(
                message,
                tracing,
                () -> interception.surroundsHandlers()
                        ? interception.around(message, preparation -> handle(message, item, preparation, batch))
                        : handle(message, item, Interception.NOTHING, batch));
    }

    private Message<?> handle(Message<?> message, Item item, Preparation preparation, UnitOfWork.Batch batch)
            throws Exception {
        return batch.part(message.correlation(), part -> {
            preparation.in(part);
            return handle(message, item.inbound(), part);
        });
    }

    @SuppressWarnings("unchecked") // each handler is registered under the class of its record
    private <T> Message<T> handle(Message<T> message, InboundMessage inbound, Transaction part) throws Exception {
        var handler = (MessageHandler<T>) handlers.of(message)
                .handler()
                .by(BreakerGate.Permit.FREE, inbound.incoming().properties());
        handler.on(message, part); // a batched subscription has no breaker
        return message;
    }
}
