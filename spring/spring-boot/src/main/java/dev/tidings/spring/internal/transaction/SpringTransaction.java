package dev.tidings.spring.internal.transaction;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.transaction.ConnectionLease;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.internal.transaction.PostgresDriver;
import dev.tidings.internal.transaction.RestorePoint;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spring.internal.properties.ClassPath;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/** The adapter between one Spring transaction and its owner. It belongs to the thread of the transaction. */
public final class SpringTransaction implements TransactionSynchronization, OwnedTransaction.Framework {

    private static final boolean HAS_JDBC = ClassPath.has("org.springframework.jdbc.datasource.ConnectionHolder");
    static final boolean HAS_JPA = ClassPath.has("org.springframework.orm.jpa.EntityManagerHolder")
            && ClassPath.has("jakarta.persistence.EntityManager");

    private static final boolean HAS_SECURITY =
            ClassPath.has("org.springframework.security.core.context.SecurityContextHolder");

    private final List<Runnable> checks = new ArrayList<>();
    private final TransactionManager manager;
    private final TransactionStatus status;
    private final boolean needsFlush;
    private final OwnedTransaction owner = new OwnedTransaction(this::connection, this);
    private final @Nullable TransactionConnection connection;
    private final @Nullable PersistenceContext entities;
    private @Nullable Supplier<Connection> checked; // null until Tidings uses this transaction
    private @Nullable RaisedEvents events;
    private int callbacks;
    private @Nullable DataSource database;
    private boolean isCommitting;

    SpringTransaction(TransactionManager manager, TransactionStatus status) {
        this.manager = manager;
        this.status = status;
        this.needsFlush = needsFlush(manager);
        this.connection = HAS_JDBC && !status.isReadOnly() ? TransactionConnection.track(manager, status, owner) : null;
        this.entities = HAS_JPA ? PersistenceContext.of(manager) : null;
        if (!status.isReadOnly()) checks.add(ConnectionLease.guardOfNewTransaction());
        if (connection != null) CacheUpdates.began(owner);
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

    /** Finds a transaction also if the application has replaced the callbacks of the thread. Returns null for a savepoint. */
    static @Nullable SpringTransaction of(TransactionExecution transaction) {
        var current = ofThread();
        if (current != null && current.status.equals(transaction)) return current;
        var owner = HAS_JDBC && transaction.isNewTransaction() && transaction instanceof TransactionStatus status
                ? TransactionConnection.ownerOf(status)
                : null;
        return owner != null && owner.framework() instanceof SpringTransaction found ? found : null;
    }

    /** Rolls back the transactions that the application has begun within this one and left open. Returns whether there were any. */
    boolean rollBackInnerOnes() {
        var inner = ofThread();
        if (inner == null || inner.equals(this) || inner.status.isCompleted()) return false;
        ((PlatformTransactionManager) inner.manager).rollback(inner.status);
        rollBackInnerOnes();
        return true;
    }

    /** Returns null without a transaction, in a read-only one, and once the database may have committed. */
    public static @Nullable SpringTransaction writing() {
        var current = ofThread();
        return current == null || current.isCommitting || current.status.isReadOnly() ? null : current;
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

    public RaisedEvents events() {
        if (events == null) events = new RaisedEvents();
        return events;
    }

    boolean isCommitting() {
        return isCommitting;
    }

    public OwnedTransaction owner() {
        return owner;
    }

    /**
     * Returns the owner, ready to publish.
     *
     * @param database that of Tidings; null if there is none
     */
    public PendingBatch messages(@Nullable DataSource database, Function<Supplier<Connection>, PendingBatch> hold) {
        if (checked != null) return owner;
        var messages = hold.apply(owner);
        this.database = database;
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

    /** Comes first, to know in which phase the callbacks of the application run. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** So far, the caller has got each failure. From here to the commit, Spring only logs them. */
    @Override
    public void beforeCompletion() {
        var unused = owner.failures().takeOfPublish();
    }

    void publishFailedUnseen(Throwable failure) {
        owner.refuseCommit("A publish has failed, and Spring has kept the exception from the caller: "
                + LogText.of(failure) + ".");
    }

    /** Returns whether the transaction takes its connection at the first statement, where Tidings sees it. */
    boolean isLazy() {
        return database != null && PoolOfHandlers.unwrap(database, LazyConnectionDataSourceProxy.class) != null;
    }

    /**
     * Rolls back to a point, with Spring's own state. Returns false if the commit still needs the entities.
     *
     * @param kept the callbacks at that point. Later ones learn that their work is rolled back
     */
    boolean restore(RestorePoint point, List<TransactionSynchronization> kept) throws SQLException {
        var later = new ArrayList<>(TransactionSynchronizationManager.getSynchronizations());
        later.removeAll(kept);
        setCallbacks(Stream.concat(Stream.of(this), later.stream()).toList());
        TransactionSynchronizationUtils.triggerBeforeCompletion();
        setCallbacks(kept);
        try {
            point.restore();
            return entities == null ? !needsFlush : entities.clearAfterRollback();
        } finally {
            TransactionSynchronizationUtils.invokeAfterCompletion(later, STATUS_ROLLED_BACK);
        }
    }

    private static void setCallbacks(List<TransactionSynchronization> callbacks) {
        TransactionSynchronizationManager.clearSynchronization();
        TransactionSynchronizationManager.initSynchronization();
        callbacks.forEach(TransactionSynchronizationManager::registerSynchronization);
    }

    /** The flush locks the changed rows, so the messages of one subject get their numbers in the order of the commits. */
    void commits() {
        if (entities != null && entities.manager().getTransaction().getRollbackOnly()) return; // JPA rolls back
        var unseen = owner.failures().takeOfPublish();
        if (unseen != null) publishFailedUnseen(unseen);
        // Spring commits the connection even if a callback has swallowed a failure.
        if (checked != null && status.isRollbackOnly())
            owner.refuseCommit("A callback has marked the transaction rollback-only.");
        checks.forEach(Runnable::run);
        owner.expectEnd();
        if (connection != null) connection.pastCallbacks();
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

    @Override
    public boolean hasEntities() {
        return entities != null;
    }

    @Override
    public boolean hasCallbacks() {
        return CacheUpdates.follow(owner)
                || (TransactionSynchronizationManager.isSynchronizationActive()
                        && TransactionSynchronizationManager.getSynchronizations()
                                        .size()
                                > 1);
    }

    @Override
    public void afterCallbacks(Runnable check) {
        checks.add(check);
    }

    @Override
    public Runnable keepThreadState() {
        return HAS_SECURITY ? Logins.keep() : () -> {};
    }

    boolean holdsEntities() {
        return entities != null && entities.holdsEntities();
    }

    /** A callback may hold entities or a cache, or write something that the next message must see. */
    @Override
    public boolean clear() {
        if (TransactionSynchronizationManager.getSynchronizations().size() > callbacks) return false;
        return entities == null ? !needsFlush : entities.clear();
    }

    /** The messages wait for the other callbacks, which may evict from a cache what a handler will read. */
    @Override
    public void afterCommit() {
        owner.takeNoMore();
        if (connection == null) owner.committed();
        else connection.completed(status, entities);
    }

    @Override
    public void afterCompletion(int outcome) {
        if (outcome != STATUS_COMMITTED) owner.ended();
        if (connection != null) connection.completed(status, entities);
    }

    static void afterCallbacks(TransactionManager manager, TransactionExecution transaction, boolean hasCommitted) {
        if (HAS_JDBC && transaction.isNewTransaction() && transaction instanceof TransactionStatus status)
            TransactionConnection.afterCallbacks(status, hasCommitted, !needsFlush(manager));
    }
}
