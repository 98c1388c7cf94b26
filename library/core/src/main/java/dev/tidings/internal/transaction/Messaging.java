package dev.tidings.internal.transaction;

import dev.tidings.Limits;
import dev.tidings.Publisher;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.publish.ConfirmedPublisher;
import dev.tidings.internal.publish.DirectSends;
import dev.tidings.internal.publish.MessageFactory;
import dev.tidings.internal.publish.PublishStrategy;
import dev.tidings.internal.publish.PublishedTypes;
import dev.tidings.internal.publish.Requests;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.monitoring.MessageTracing;
import java.net.URI;
import java.sql.Connection;
import java.util.function.Supplier;

/** The entry point of this package: creates publishers and units of work. Thread-safe. */
public final class Messaging {

    private final MessageFactory factory;
    private final ConfirmedPublisher publisher;

    private Messaging(MessageFactory factory, Broker broker) {
        this.factory = factory;
        this.publisher = new ConfirmedPublisher(broker, factory);
    }

    /** @param source becomes the {@code source} of every message published here */
    public static Messaging of(
            URI source,
            Broker broker,
            MessageFormat format,
            MessageTypes types,
            MessageTracing tracing,
            Interception interception,
            Environment environment) {
        var factory = new MessageFactory(source, types, format, tracing, interception, environment);
        return new Messaging(factory, broker);
    }

    /** Turns stable ids on, and reports the messages that bypass the outbox. Call it before all else. */
    public void archiveTo(DirectSends direct) {
        factory.archiveTo(direct);
    }

    /** Call it before the first message. */
    public void limitTo(Limits limits) {
        factory.limitTo(limits);
    }

    /** Returns a publisher that sends directly to the broker. */
    public Publisher publisher() {
        return publisher;
    }

    /** Returns the same publisher, which refuses calls inside these transactions. */
    public Publisher publisherOutside(Transactions transactions, boolean hasDatabase) {
        return new OutsideTransactions(publisher, transactions, hasDatabase);
    }

    /** Returns the types that have been published here, in any way. */
    public PublishedTypes published() {
        return factory.published();
    }

    /** Returns a requester that refuses calls inside these transactions. */
    public Requests requests(Broker broker, MessageFormat format, Transactions transactions, Environment environment) {
        return new Requests(broker, factory, format, transactions, environment);
    }

    /** Returns a strategy that sends messages directly to the broker, just before the commit. */
    public PublishStrategy confirmed() {
        return publisher;
    }

    /** Returns the unit of work for handlers and the application's own transactions. */
    public UnitOfWork unitOfWork(Transactions transactions, PublishStrategy strategy) {
        return new UnitOfWork(transactions, transactions, factory, strategy, null);
    }

    /** Returns the same for an application with a store, which takes over the bookkeeping from a framework. */
    public UnitOfWork unitOfWork(Transactions transactions, PublishStrategy strategy, StoreParts store) {
        boolean isPlain = transactions.goBackToSavepoints() && !transactions.havePersistenceContext();
        return new UnitOfWork(transactions, isPlain ? transactions : store.transactions(), factory, strategy, null);
    }

    /** Returns a batch for a transaction that the application commits. */
    public PendingBatch hold(PublishStrategy strategy, Supplier<Connection> connection) {
        return OwnedTransaction.of(connection, false, factory, strategy);
    }
}
