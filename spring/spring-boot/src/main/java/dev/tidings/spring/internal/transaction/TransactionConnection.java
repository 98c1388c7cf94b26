package dev.tidings.spring.internal.transaction;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.internal.transaction.TrackedConnection;
import dev.tidings.spi.DatabaseOutage;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The connection that Spring hands out in a writing transaction. The owner hears what the application does with it. */
public final class TransactionConnection extends TrackedConnection implements ConnectionProxy, LastWrites.Host {

    private static final long MOMENT = Duration.ofMillis(50).toNanos();

    private static final ClassValue<Boolean> ACTS_BEFORE_COMMIT = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> listener) {
            return ClassUtils.getMethod(listener, "beforeCommit", TransactionExecution.class)
                            .getDeclaringClass()
                    != TransactionExecutionListener.class;
        }
    };

    /** Protected, and Spring has no other way to put a wrapper into a transaction. */
    private static final Method SET_CONNECTION =
            requireNonNull(ReflectionUtils.findMethod(ConnectionHolder.class, "setConnection", Connection.class));

    static {
        ReflectionUtils.makeAccessible(SET_CONNECTION);
    }

    private final ConnectionHolder holder;
    private final ConnectionHandle handle;
    private final OwnedTransaction owner;
    private @Nullable LateMessages late; // set once the transaction has ended
    private volatile @Nullable Connection target; // another thread may abort it
    private volatile @Nullable Connection held; // the store's, around the target
    private @Nullable Exception failureOfHeld;
    private long usedAt = System.nanoTime() - MOMENT;
    private boolean seesCommit;
    private boolean isBegunByTidings;
    private boolean isPastCallbacks;
    private boolean isHolding;

    private TransactionConnection(ConnectionHolder holder, OwnedTransaction owner) {
        this.holder = holder;
        this.handle = requireNonNull(holder.getConnectionHandle());
        this.owner = owner;
    }

    /** Returns null if the transaction has no connection. */
    static @Nullable TransactionConnection track(
            TransactionManager manager, TransactionStatus transaction, OwnedTransaction owner) {
        var holder = holderOf(transaction);
        if (holder == null) return null;
        var tracked = new TransactionConnection(holder, owner);
        ReflectionUtils.invokeMethod(SET_CONNECTION, holder, tracked);
        tracked.seesCommit = commitsPlainly(manager);
        return tracked;
    }

    /** JPA commits on its own connection. A subclass or another listener may do anything before the commit. */
    private static boolean commitsPlainly(TransactionManager manager) {
        if (manager.getClass() != DataSourceTransactionManager.class
                && manager.getClass() != JdbcTransactionManager.class) return false;
        int acting = 0;
        for (var each : ((DataSourceTransactionManager) manager).getTransactionExecutionListeners())
            if (ACTS_BEFORE_COMMIT.get(each.getClass())) acting++;
        return acting == 1;
    }

    /** Notes that Tidings commits right after its work. Returns null if the work has joined another transaction. */
    static @Nullable TransactionConnection begunByTidings(TransactionStatus transaction) {
        var tracked = transaction.isNewTransaction() ? in(holderOf(transaction)) : null;
        if (tracked != null) tracked.isBegunByTidings = true;
        return tracked;
    }

    void pastCallbacks() {
        isPastCallbacks = true;
    }

    /** A callback must not run for a duplicate, so the inbox's key waits only if there is none. */
    @Override
    public void setHolding(boolean isWanted) {
        isHolding = isWanted && seesCommit && !owner.isExposed() && (isPastCallbacks || isUnobserved());
    }

    @Override
    public boolean isHolding() {
        return isHolding;
    }

    @Override
    public Connection innerTarget() {
        return PoolOfHandlers.behindLazy(pooled());
    }

    @Override
    public void forwardTo(Connection ofStore) {
        held = ofStore;
    }

    @Override
    public boolean isUnobserved() {
        return isBegunByTidings
                && owner.isOfHandler()
                && TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.getSynchronizations().size() == 1;
    }

    /**
     * Right after a statement, a silent write is hardly more likely than a silent commit. Only Tidings' own callers learn
     * whether an outage came before the commit: Spring reports its failed rollback.
     */
    @Override
    public boolean mayJoinSlowCommit() {
        return (!isBegunByTidings || owner.isOfHandler()) && System.nanoTime() - usedAt < MOMENT;
    }

    /** Returns why a commit with held writes has failed. Spring drops this exception if its rollback fails too. */
    @Nullable
    Exception failureOfHeld() {
        return failureOfHeld;
    }

    /** Spring keeps the connection on the thread for the callbacks that follow. */
    void completed(TransactionStatus transaction, @Nullable PersistenceContext entities) {
        if (late == null) late = new LateMessages(this, transaction, entities);
    }

    /** Returns null unless the thread runs the callbacks after a transaction of this database. */
    public static @Nullable LateMessages lateMessagesOf(DataSource database) {
        var tracked = in(TransactionSynchronizationManager.getResource(database));
        return tracked == null ? null : tracked.late;
    }

    /** Returns null if the transaction has no tracked connection. */
    static @Nullable OwnedTransaction ownerOf(TransactionStatus transaction) {
        var tracked = in(holderOf(transaction));
        return tracked == null ? null : tracked.owner;
    }

    /** Runs after the last callback of a transaction. Only now may its messages leave. */
    static void afterCallbacks(TransactionStatus transaction, boolean hasCommitted, boolean untracks) {
        var tracked = in(holderOf(transaction));
        if (tracked == null) return;
        if (tracked.late != null) tracked.late.end();
        if (hasCommitted) CacheUpdates.after(tracked.owner);
        else tracked.owner.ended();
        if (untracks) tracked.untrack();
    }

    /** Another kind of handle might take a connection. */
    private static @Nullable TransactionConnection in(@Nullable Object resource) {
        return resource instanceof ConnectionHolder holder
                        && holder.getConnectionHandle() instanceof SimpleConnectionHandle handle
                        && handle.getConnection() instanceof TransactionConnection tracked
                ? tracked
                : null;
    }

    /** A data source may recognize its own connection when Spring returns it. */
    private void untrack() {
        ReflectionUtils.invokeMethod(SET_CONNECTION, holder, pooled());
    }

    /**
     * Returns the connection of the thread's innermost transaction, and never takes another one. The connection bound to
     * the thread proves nothing: it may belong to an outer transaction or to none.
     */
    static Supplier<Connection> of(TransactionStatus transaction, DataSource database) {
        var holder = holderOf(transaction);
        if (holder != null && holder.equals(TransactionSynchronizationManager.getResource(database)))
            return holder::getConnection;
        return () -> {
            throw new IllegalStateException(
                    "The transaction of this thread belongs to another DataSource than the tables of Tidings."
                            + " Publish in a transaction of the DataSource of Tidings. " + TransactionAdvice.ON_BATCH);
        };
    }

    private static @Nullable ConnectionHolder holderOf(TransactionStatus transaction) {
        return transaction instanceof DefaultTransactionStatus status
                        && status.hasTransaction()
                        && status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc
                        && jdbc.hasConnectionHolder()
                ? jdbc.getConnectionHolder()
                : null;
    }

    boolean isOf(TransactionStatus transaction) {
        return holder.equals(holderOf(transaction));
    }

    @Override
    public Connection target() {
        var ofStore = held;
        return ofStore != null ? ofStore : pooled();
    }

    private Connection pooled() {
        if (target == null) target = handle.getConnection();
        return target;
    }

    @Override
    public Connection getTargetConnection() {
        unwraps(Connection.class);
        return pooled();
    }

    @Override
    protected OwnedTransaction owner() {
        return owner;
    }

    /** A library that does not know Spring may commit early. */
    @Override
    public void commit() throws SQLException {
        seesCommit = false;
        if (!isPastCallbacks) owner.commitsEarly();
        owner.store(owner.framework()::writeChanges);
        try {
            super.commit();
        } catch (SQLException | RuntimeException e) {
            if (held == null) throw e;
            failureOfHeld = e;
            if (!isPastCallbacks) owner.refuseCommit("An early commit has failed, but the work continued.");
            // A pool would keep a connection whose server refuses to write.
            if (DatabaseOutage.isReadOnly(e) && isUnobserved()) abort(Runnable::run);
            throw e;
        } finally {
            held = null;
        }
    }

    /** Switching auto-commit on commits. */
    @Override
    public void setAutoCommit(boolean autoCommit) throws SQLException {
        if (autoCommit && late == null && !isPastCallbacks && !getAutoCommit()) commit();
        super.setAutoCommit(autoCommit);
    }

    @Override
    public void rollback() throws SQLException {
        seesCommit = false;
        held = null;
        super.rollback();
    }

    @Override
    protected void beforeUse(@Nullable String sql) {
        if (late != null && sql != null) late.beforeStatement(sql);
        if (sql != null) usedAt = System.nanoTime();
        super.beforeUse(sql);
    }
}
