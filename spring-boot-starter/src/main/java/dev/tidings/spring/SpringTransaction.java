package dev.tidings.spring;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.publish.OwnedTransaction;
import dev.tidings.internal.transaction.PostgresDriver;
import dev.tidings.spi.PendingBatch;
import java.sql.Connection;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** The adapter between one Spring transaction and its owner. It belongs to the thread of the transaction. */
final class SpringTransaction
        implements TransactionSynchronization, OwnedTransaction.Framework, Supplier<OwnedTransaction> {

    private static final boolean HAS_JDBC = isPresent("org.springframework.jdbc.datasource.ConnectionHolder");
    static final boolean HAS_JPA = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
            && isPresent("jakarta.persistence.EntityManager");

    private final TransactionStatus status;
    private final boolean needsFlush;
    private final OwnedTransaction owner = new OwnedTransaction(this::connection, this);
    private final @Nullable TransactionConnection connection;
    private final @Nullable PersistenceContext entities;
    private @Nullable Supplier<Connection> checked; // null until Tidings uses this transaction
    private @Nullable RaisedEvents events;
    private int callbacks;
    private boolean isCommitting;

    SpringTransaction(TransactionManager manager, TransactionStatus status) {
        this.status = status;
        this.needsFlush = needsFlush(manager);
        this.connection = HAS_JDBC && !status.isReadOnly() ? TransactionConnection.track(status, owner) : null;
        this.entities = HAS_JPA ? PersistenceContext.of(manager) : null;
    }

    static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, SpringTransaction.class.getClassLoader());
    }

    /** False for plain JDBC, whose flush would reach the persistence contexts of other managers. */
    static boolean needsFlush(TransactionManager manager) {
        return !(manager instanceof ResourceTransactionManager resources
                && resources.getResourceFactory() instanceof DataSource);
    }

    /** Returns the innermost transaction of this thread, or null. */
    static @Nullable SpringTransaction ofThread() {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) return null;
        for (var each : TransactionSynchronizationManager.getSynchronizations())
            if (each instanceof SpringTransaction current) return current;
        return null;
    }

    /** Returns null without a transaction, in a read-only one, and once the database may have committed. */
    static @Nullable SpringTransaction writing() {
        var current = ofThread();
        return current == null || current.isCommitting || current.status.isReadOnly() ? null : current;
    }

    boolean is(TransactionExecution transaction) {
        return status.equals(transaction);
    }

    boolean isJoinedBy(TransactionStatus other) {
        return connection != null && connection.isOf(other);
    }

    /** Returns whether Hibernate works on this connection of the pool. */
    boolean hasEntitiesOn(Connection pooled) {
        if (entities == null || connection == null) return false;
        var session = PostgresDriver.sessionOf(pooled);
        return session != null && session.equals(PostgresDriver.sessionOf(connection));
    }

    RaisedEvents events() {
        if (events == null) events = new RaisedEvents();
        return events;
    }

    boolean isCommitting() {
        return isCommitting;
    }

    @Override
    public OwnedTransaction get() {
        return owner;
    }

    /**
     * Returns the owner, ready to publish.
     *
     * @param database that of Tidings; null if there is none
     */
    PendingBatch messages(@Nullable DataSource database, Function<Supplier<Connection>, PendingBatch> hold) {
        if (checked != null) return owner;
        var messages = hold.apply(owner);
        checked = database == null ? SpringTransaction::noDatabase : TransactionConnection.of(status, database);
        callbacks = TransactionSynchronizationManager.getSynchronizations().size();
        return messages;
    }

    private Connection connection() {
        return requireNonNull(checked).get();
    }

    private static Connection noDatabase() {
        throw new ConfigurationException("There is no DataSource, so no transaction can store messages.");
    }

    /** The flush locks the changed rows, so the messages of one subject get their numbers in the order of the commits. */
    void commits() {
        if (entities != null && entities.manager().getTransaction().getRollbackOnly()) return; // JPA rolls back
        // Spring commits the connection even if a callback has swallowed a failure.
        if (checked != null && status.isRollbackOnly())
            owner.refuseCommit("A callback has marked the transaction rollback-only.");
        owner.store(this::writeChanges);
        Runnable last = () -> {
            owner.store(() -> {});
            owner.requireNoFailedStatement();
            isCommitting = true;
        };
        if (entities == null || !entities.afterLastFlush(last)) last.run();
    }

    @Override
    public void writeChanges() {
        if (needsFlush) status.flush();
    }

    @Override
    public boolean hasUnflushedChanges() {
        return entities != null && entities.isDirty();
    }

    /** A callback may hold entities or a cache, or write something that the next message must see. */
    @Override
    public boolean clear() {
        if (TransactionSynchronizationManager.getSynchronizations().size() > callbacks) return false;
        return entities == null ? !needsFlush : entities.clear();
    }

    @Override
    public void afterCommit() {
        owner.committed();
    }

    @Override
    public void afterCompletion(int outcome) {
        if (connection != null && !needsFlush) connection.untrack();
    }
}
