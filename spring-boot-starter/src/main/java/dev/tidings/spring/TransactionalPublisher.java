package dev.tidings.spring;

import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.ScheduledMessage;
import dev.tidings.Transaction;
import dev.tidings.internal.personal.UsedKeys;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A publisher that uses the transaction of the calling thread: the transaction of the handler that runs on it, or else
 * Spring's. Without a transaction, it publishes straight to the broker if there is no outbox, and refuses if there is
 * one. Thread-safe.
 */
final class TransactionalPublisher implements Transaction, UsedKeys.Holder {

    private static final String NO_TRANSACTION =
            ": this thread has no transaction that can write, so the message cannot be stored. ";

    private final Supplier<@Nullable Publisher> direct;
    private final Supplier<@Nullable Correlation> correlationOfRequest;

    /**
     * @param direct called only when a message is published, because {@code Tidings} may depend on beans that need this
     *     publisher. Returns null if there is an outbox
     */
    TransactionalPublisher(Supplier<@Nullable Publisher> direct, Supplier<@Nullable Correlation> correlationOfRequest) {
        this.direct = direct;
        this.correlationOfRequest = correlationOfRequest;
    }

    @Override
    public @Nullable Correlation correlation() {
        var current = CurrentTransaction.ofThread();
        return current != null ? current.correlation() : correlationOfRequest.get();
    }

    @Override
    public <T extends Record> Message<T> publish(T event, PublishOptions options) {
        var handlers = transactionOfHandler();
        if (handlers != null) return handlers.publish(event, options);
        return outsideHandlers(event).publish(event, correlated(options));
    }

    @Override
    public <T extends Record> List<Message<T>> publishAll(List<T> events, PublishOptions options) {
        var handlers = transactionOfHandler();
        if (handlers != null) return handlers.publishAll(events, options);
        return outsideHandlers(events).publishAll(events, correlated(options));
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Instant due, T event, PublishOptions options) {
        var handlers = transactionOfHandler();
        if (handlers != null) return handlers.schedule(due, event, options);
        return transactionOfSpring("schedule " + nameOf(event)).schedule(due, event, correlated(options));
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Duration delay, T event, PublishOptions options) {
        var handlers = transactionOfHandler();
        if (handlers != null) return handlers.schedule(delay, event, options);
        return transactionOfSpring("schedule " + nameOf(event)).schedule(delay, event, correlated(options));
    }

    @Override
    public boolean cancel(String id) {
        var handlers = transactionOfHandler();
        return (handlers == null ? transactionOfSpring("cancel " + id) : handlers).cancel(id);
    }

    @Override
    public Connection connection() {
        var handlers = transactionOfHandler();
        return (handlers == null ? transactionOfSpring("connection") : handlers).connection();
    }

    @Override
    public @Nullable UsedKeys usedKeys() {
        return PendingUntilCommit.ofThread() instanceof UsedKeys.Holder held ? held.usedKeys() : null;
    }

    /** Returns null outside a handler, and in another transaction than the handler's. */
    private static @Nullable Transaction transactionOfHandler() {
        var current = CurrentTransaction.ofThread();
        return current == null ? null : current.unlessSuspended();
    }

    private static Transaction transactionOfSpring(String call) {
        var held = PendingUntilCommit.ofThread();
        if (held == null) throw new IllegalStateException(call + NO_TRANSACTION + remedy() + ".");
        return held;
    }

    private Publisher outsideHandlers(Object published) {
        var held = PendingUntilCommit.ofThread();
        if (held != null) return held;
        var publisher = direct.get();
        if (publisher == null)
            throw new IllegalStateException("publish " + nameOf(published) + NO_TRANSACTION + remedy()
                    + ", or call Tidings.publisher() to publish without a transaction.");
        return publisher;
    }

    private static String remedy() {
        return TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                ? "Make the method @Transactional without readOnly"
                : "Make the method @Transactional";
    }

    /** Returns only types, because data does not belong in an exception. */
    private static String nameOf(Object published) {
        return published instanceof List<?> events
                ? events.stream()
                        .map(event -> event.getClass().getName())
                        .distinct()
                        .toList()
                        .toString()
                : published.getClass().getName();
    }

    private PublishOptions correlated(PublishOptions options) {
        if (options.correlation() != null) return options;
        var inherited = correlation();
        return inherited == null ? options : options.correlation(inherited);
    }
}
