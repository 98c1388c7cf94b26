package dev.tidings.internal.consumer.pipeline;

import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.internal.consumer.concurrency.BreakerGate;
import dev.tidings.internal.consumer.intake.Content;
import dev.tidings.internal.consumer.intake.IdempotentReceiver;
import dev.tidings.internal.consumer.intake.IdempotentReceiver.HandledMeanwhileException;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.publish.UnitOfWork;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.monitoring.MessageTracing;
import dev.tidings.spi.monitoring.MessageTracing.HandledMessages;
import java.util.ArrayList;
import java.util.List;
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
    @SuppressWarnings("CatchingUnchecked") // an Error of one handler must not leave the others unsettled
    public List<InboundMessage> run(List<InboundMessage> messages) {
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
        var message = item.inbound().forHandler(item.content(), batch::connection);
        return batch.part(
                message.correlation(), part -> LogContext.around(message, () -> handle(message, item.inbound(), part)));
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
