package dev.tidings.spring.internal.transaction;

import dev.tidings.BatchHandler;
import dev.tidings.Correlation;
import dev.tidings.EventClass;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.ScheduledMessage;
import dev.tidings.Transaction;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A publisher that uses the transaction of the calling thread: the transaction of the handler that runs on it, or else
 * Spring's. Without a transaction, it publishes straight to the broker if there is no outbox, and refuses if there is
 * one. Thread-safe.
 */
public final class TransactionalPublisher implements Transaction, UsedKeys.Holder {

    private final Function<SpringTransaction, Transaction> messages;
    private final Supplier<@Nullable Transaction> late;
    private final Supplier<@Nullable Publisher> direct;
    private final Supplier<@Nullable Correlation> correlationOfRequest;
    private final boolean hasSpringEvents;

    /** @param within null if the handler has no transaction of Spring */
    private record Handling(
            Transaction tx,
            List<? extends Message<?>> messages,
            @Nullable SpringTransaction within) {}

    /**
     * @param late returns null unless the thread can join {@link LateMessages}
     * @param direct called only when a message is published, because {@code Tidings} may depend on beans that need this
     *     publisher. Returns null if there is an outbox
     */
    public TransactionalPublisher(
            Function<SpringTransaction, Transaction> messages,
            Supplier<@Nullable Transaction> late,
            Supplier<@Nullable Publisher> direct,
            Supplier<@Nullable Correlation> correlationOfRequest,
            boolean hasSpringEvents) {
        this.messages = messages;
        this.late = late;
        this.direct = direct;
        this.correlationOfRequest = correlationOfRequest;
        this.hasSpringEvents = hasSpringEvents;
    }

    /** Binds a handler's transaction to the thread while it runs. Works without a database too. */
    public static <T> MessageHandler<T> bindingAround(MessageHandler<T> handler) {
        BatchHandler<T> bound = bindingAroundLists((messages, tx) -> handler.on(messages.getFirst(), tx));
        return (message, tx) -> bound.on(List.of(message), tx);
    }

    public static <T> BatchHandler<T> bindingAroundLists(BatchHandler<T> handler) {
        return (messages, tx) -> {
            TransactionSynchronizationManager.unbindResourceIfPossible(Handling.class); // an inner wrapper wins
            TransactionSynchronizationManager.bindResource(
                    Handling.class, new Handling(tx, messages, SpringTransaction.ofThread()));
            try {
                handler.on(messages, tx);
            } finally {
                TransactionSynchronizationManager.unbindResourceIfPossible(Handling.class);
            }
            for (var resource :
                    TransactionSynchronizationManager.getResourceMap().values())
                if (resource instanceof ResourceHolderSupport holder && holder.isRollbackOnly())
                    throw new UnexpectedRollbackException(
                            "the handler returned, but a call within it marked the transaction rollback-only."
                                    + TransactionAdvice.ON_ROLLBACK_ONLY);
        };
    }

    /** Returns whether the handler on this thread has received this very object. */
    @SuppressWarnings("ReferenceEquality") // an equal object may be a new event
    public static boolean isHandling(Object event) {
        return TransactionSynchronizationManager.getResource(Handling.class) instanceof Handling handling
                && handling.messages().stream().anyMatch(each -> each.data() == event);
    }

    private void refuseIfRaised(List<? extends Record> events) {
        var current = hasSpringEvents ? SpringTransaction.writing() : null;
        if (current != null) for (var each : events) current.events().published(EventClass.Carrier.unwrap(each));
    }

    @Override
    public @Nullable Correlation correlation() {
        if (TransactionSynchronizationManager.getResource(Handling.class) instanceof Handling handling)
            return handling.messages().size() == 1
                    ? handling.messages().getFirst().correlation()
                    : null;
        var current = SpringTransaction.ofThread();
        var cause = current != null ? current.owner().correlation() : null;
        return cause != null ? cause : correlationOfRequest.get();
    }

    @Override
    public <T extends Record> Message<T> publish(T event, PublishOptions options) {
        refuseIfRaised(List.of(event));
        return publisherOf(event).publish(event, correlated(options));
    }

    @Override
    public <T extends Record> List<Message<T>> publishAll(List<T> events, PublishOptions options) {
        refuseIfRaised(events);
        return publisherOf(events).publishAll(events, correlated(options));
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Instant due, T event, PublishOptions options) {
        return transactionFor("schedule " + nameOf(event)).schedule(due, event, correlated(options));
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Duration delay, T event, PublishOptions options) {
        return transactionFor("schedule " + nameOf(event)).schedule(delay, event, correlated(options));
    }

    @Override
    public boolean cancel(String id) {
        return transactionFor("cancel " + id).cancel(id);
    }

    @Override
    public Connection connection() {
        var transaction = ofThread();
        if (transaction != null) return transaction.connection();
        var connection = transactionFor("connection").connection();
        if (DatabaseOutage.ask(connection::getAutoCommit))
            throw noTransaction("connection", false); // an append needs its locks
        return connection;
    }

    @Override
    public @Nullable UsedKeys usedKeys() {
        var current = SpringTransaction.writing();
        return current != null ? current.owner().usedKeys() : null;
    }

    /** An inner transaction comes before the handler's, because it may commit alone. */
    private @Nullable Transaction ofThread() {
        if (TransactionSynchronizationManager.getResource(Handling.class) instanceof Handling handling
                && Objects.equals(handling.within(), SpringTransaction.ofThread())) return handling.tx();
        var current = SpringTransaction.writing();
        if (current == null) return null;
        var transaction = messages.apply(current);
        if (direct.get() == null)
            current.owner().failures().publishing(transaction::connection); // refuses another DataSource now
        return transaction;
    }

    private @Nullable Transaction ofThreadOrLate() {
        var transaction = ofThread();
        return transaction == null && direct.get() == null ? late.get() : transaction;
    }

    private Transaction transactionFor(String call) {
        var transaction = ofThreadOrLate();
        if (transaction != null) return transaction;
        throw noTransaction(call, false);
    }

    private Publisher publisherOf(Object published) {
        var transaction = ofThreadOrLate();
        if (transaction != null) return transaction;
        var publisher = direct.get();
        if (publisher != null) return publisher;
        throw noTransaction("publish " + nameOf(published), true);
    }

    private static IllegalStateException noTransaction(String call, boolean mayBeDirect) {
        return new IllegalStateException(call
                + ": this thread has no transaction that can write, so the message cannot be stored. "
                + TransactionAdvice.forThread(mayBeDirect));
    }

    /** Returns only types, because data does not belong in an exception. */
    private static String nameOf(Object published) {
        return published instanceof List<?> events
                ? events.stream()
                        .map(TransactionalPublisher::nameOf)
                        .distinct()
                        .toList()
                        .toString()
                : EventClass.Carrier.unwrap(published).getClass().getName();
    }

    private PublishOptions correlated(PublishOptions options) {
        if (options.correlation() != null) return options;
        var inherited = correlation();
        return inherited == null ? options : options.correlation(inherited);
    }
}
