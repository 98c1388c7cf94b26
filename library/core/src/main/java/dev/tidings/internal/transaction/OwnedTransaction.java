package dev.tidings.internal.transaction;

import static java.util.Objects.requireNonNull;

import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.ScheduledMessage;
import dev.tidings.Transaction;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.publish.MessageFactory;
import dev.tidings.internal.publish.MessageFactory.Routed;
import dev.tidings.internal.publish.PublishStrategy;
import dev.tidings.internal.publish.StableIds;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spi.WorkThread;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The owner of one transaction (ADR 32). It holds the messages until the commit, and keeps them in step with the rows.
 * Not thread-safe.
 */
public final class OwnedTransaction implements PendingBatch, UsedKeys.Holder, Supplier<Connection> {

    /** The name for a savepoint that surrounds no change of an entity, and so needs no flush. */
    public static final String OWN_SAVEPOINT = "tidings";

    static final String ROLLED_BACK = "rollback() was called on the transaction's connection, but the work continued."
            + " To roll back, throw an exception from the work.";

    private final Supplier<Connection> source;
    private final Framework framework;
    private final UsedKeys usedKeys;
    private final PendingWrites writes = new PendingWrites();
    private final RollbackWatch watch = new RollbackWatch(this);
    private final CaughtFailures failures = new CaughtFailures();
    private final TransactionOrder order = new TransactionOrder();
    private final StableIds ids = new StableIds(watch::position);
    private final List<RestorePoint> restorePoints = new CopyOnWriteArrayList<>(); // the thread of an abort reads it

    private @Nullable MessageFactory factory;
    private @Nullable PublishStrategy strategy;
    private @Nullable ConnectionLease lease;
    private @Nullable Correlation correlation;
    private @Nullable Runnable beforeEach; // set while each message is stored at its call
    private @Nullable String refusal;
    private long seenChanges;
    private boolean hasFlushedOldChanges; // they may be older than a savepoint that had no reason to flush
    private boolean isConnected;
    private boolean mustCommit;
    private boolean hasSettings;
    private boolean isMuted;
    private boolean seesEnd;
    private boolean hasEnded;

    /** The state that a framework keeps beside the connection. */
    public interface Framework {

        /** Forgets the state of the last message. Returns false if the next one needs another transaction. */
        boolean clear();

        default void writeChanges() {}

        default boolean hasUnflushedChanges() {
            return false;
        }

        default boolean hasEntities() {
            return false;
        }

        /** Runs a check of the commit once no more code of the application precedes it. */
        default void afterCallbacks(Runnable check) {
            check.run();
        }

        /** Returns a step that gives the thread its present state back, as far as the framework knows it. */
        default Runnable keepThreadState() {
            return () -> {};
        }

        /** Returns whether code of the application may run between the commit and {@link #committed}. */
        default boolean hasCallbacks() {
            return false;
        }
    }

    public OwnedTransaction(Supplier<Connection> source, Framework framework) {
        this.source = source;
        this.framework = framework;
        this.usedKeys = new UsedKeys(source instanceof JoinedConnection);
        if (source instanceof JoinedConnection joined) order.shareBy(joined);
    }

    /** A framework creates the owner when its transaction begins, which may be before Tidings exists. */
    static OwnedTransaction of(
            Supplier<Connection> source, boolean canShare, MessageFactory factory, PublishStrategy strategy) {
        var owner = source instanceof OwnedTransaction known ? known : new OwnedTransaction(source, () -> canShare);
        owner.factory = factory;
        owner.strategy = strategy;
        return owner;
    }

    /** Returns null unless Tidings has given this object to a handler or other work. */
    public static @Nullable OwnedTransaction behind(Transaction tx) {
        return tx instanceof OpenTransaction open ? open.owner() : null;
    }

    /** Lets the following ids of a transaction derive from this work, if stable ids are on. */
    public static void deriveIds(Transaction tx, StableIds.@Nullable Origin origin) {
        var owner = origin == null ? null : ownerOf(tx);
        if (owner != null && owner.factory != null && owner.factory.hasStableIds()) owner.ids.begin(origin);
    }

    /** Returns ids without an origin if the application has begun the transaction. */
    public static StableIds idsOf(Transaction tx) {
        var owner = ownerOf(tx);
        return owner == null ? new StableIds(() -> 0) : owner.ids;
    }

    private static @Nullable OwnedTransaction ownerOf(Transaction tx) {
        var owner = behind(tx);
        return owner == null && tx.connection() instanceof TrackedConnection tracked ? tracked.owner() : owner;
    }

    /**
     * Flushes, and returns a number that rises with each message, and with each statement that reports changed rows.
     * Other statements can change rows unseen.
     */
    public static long seenChangesIn(Transaction tx) {
        var owner = ownerOf(tx);
        if (owner == null) return 0;
        owner.framework.writeChanges();
        return owner.seenChanges;
    }

    void changedSomething() {
        seenChanges++;
    }

    StableIds ids() {
        return ids;
    }

    public CaughtFailures failures() {
        return failures;
    }

    TransactionOrder order() {
        return order;
    }

    RollbackWatch watch() {
        return watch;
    }

    void runUnder(ConnectionLease ofHandler) {
        lease = ofHandler;
    }

    public boolean isOfHandler() {
        return lease != null;
    }

    /** Returns whether the application can reach the driver unseen. */
    public boolean isExposed() {
        return watch.isExposed();
    }

    public Framework framework() {
        return framework;
    }

    void correlate(@Nullable Correlation cause) {
        correlation = cause;
    }

    @Override
    public @Nullable Correlation correlation() {
        return correlation;
    }

    @Override
    public UsedKeys usedKeys() {
        return usedKeys;
    }

    @Override
    public Connection connection() {
        var connection = lease == null ? source.get() : lease.connection(source);
        isConnected = true;
        if (!(connection instanceof TrackedConnection)) beforeStatement(null);
        return connection;
    }

    @Override
    public Connection get() {
        return connection();
    }

    @Override
    public <T extends Record> Message<T> publish(T event, PublishOptions options) {
        return hold(List.of(event), () -> options).getFirst();
    }

    @Override
    public <T extends Record> List<Message<T>> publishAll(List<T> events, PublishOptions options) {
        return hold(events, () -> MessageFactory.forEach(options));
    }

    private <T extends Record> List<Message<T>> hold(List<T> events, Supplier<PublishOptions> options) {
        return failures.publishing(() -> {
            strategy().requireRoom();
            var each = options.get();
            var more = events.stream()
                    .map(event -> requireNonNull(factory).message(event, each, ids, StableIds.Use.PUBLISH))
                    .toList();
            var encoded = pending(more);
            for (int i = 0; i < more.size(); i++) writes.note(more.get(i), encoded.get(i));
            wrote(isMuted ? List.of() : encoded.stream().map(order::next).toList());
            if (beforeEach != null) release(beforeEach);
            return more.stream().map(Routed::message).toList();
        });
    }

    /** Publishes a message that another program has written. It is never a first copy. */
    public void publishEncoded(PendingMessage message) {
        strategy().requireRoom();
        wrote(List.of(message));
    }

    private List<PendingMessage> pending(List<? extends Routed<?>> more) {
        return UsedKeys.in(this, () -> requireNonNull(factory).pending(more, this));
    }

    private void wrote(List<PendingMessage> messages) {
        changedSomething();
        writes.add(watch.position(), messages);
        restorePoints.forEach(RestorePoint::published);
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Duration delay, T event, PublishOptions options) {
        return failures.publishing(() -> schedule(strategy().now(this).plus(delay), event, options));
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Instant due, T event, PublishOptions options) {
        return failures.publishing(() -> {
            var exact = due.truncatedTo(ChronoUnit.MICROS);
            var routed = requireNonNull(factory).scheduled(event, exact, options, ids);
            if (!isMuted) {
                var scheduler = strategy();
                wrote(List.of());
                scheduler.schedule(pending(List.of(routed)).getFirst(), exact, this);
            }
            return new ScheduledMessage<>(routed.message(), exact);
        });
    }

    @Override
    public boolean cancel(String id) {
        wrote(List.of());
        return !isMuted && strategy().cancel(requireNonNull(factory).source(), id, this);
    }

    private PublishStrategy strategy() {
        if (hasEnded) throw new IllegalStateException(WorkThread.ENDED);
        return requireNonNull(strategy);
    }

    /** Notes that the event store has written in this transaction. */
    public static void appendedIn(Transaction tx) {
        if (!(tx.connection() instanceof TrackedConnection tracked)) return;
        var owner = tracked.owner();
        if (owner != null) owner.wrote(List.of());
    }

    /** Returns whether a rollback concerns messages: those that were published, or the one that is being handled. */
    boolean dependsOnRows() {
        return !hasEnded && (lease != null || hasWritten());
    }

    boolean isListening() {
        return !hasEnded && !watch.isBusy();
    }

    public RestorePoint restorePoint() {
        var point = new RestorePoint(this);
        restorePoints.add(point);
        if (watch.isExposed()) point.set();
        return point;
    }

    public List<RestorePoint> restorePoints() {
        return restorePoints;
    }

    void beforeStatement(@Nullable String sql) {
        if (isListening()) for (var point : restorePoints) point.beforeStatement(sql);
    }

    /** Flushes, so that a rollback cannot undo the rows of earlier messages. */
    void beforeSavepoint() {
        if (!hasWritten()) return;
        hasFlushedOldChanges = hasFlushedOldChanges || framework.hasUnflushedChanges();
        framework.writeChanges();
    }

    /**
     * @param mark 0 if the rollback has left none
     * @param wasUnseen whether the rollback was found only later, so that the state of the entities then is unknown
     */
    void rolledBackTo(long mark, boolean wasUnseen) {
        int before = size();
        ids.dropSince(mark);
        if (writes.dropSince(mark)) {
            boolean mayDiffer =
                    wasUnseen ? size() < before && framework.hasEntities() : framework.hasUnflushedChanges();
            if (mayDiffer || (hasFlushedOldChanges && !hasWritten()))
                refuseCommit("A rollback to a savepoint has dropped messages, but cannot undo changed entities."
                        + " Flush before the savepoint, and flush or clear before the rollback."
                        + (wasUnseen ? " Do not unwrap the connection for them." : ""));
        }
        if (size() < before && watch.hasOpenBatch())
            refuseCommit(
                    "A rollback has dropped messages, but cannot undo a JDBC batch that has not run yet."
                            + " Execute the batch before the savepoint and before the rollback; in MyBatis, call flushStatements().");
        // A handler must not go on after a whole rollback: its message would count as handled.
        if (mark == 0 && lease != null) refuseCommit(ROLLED_BACK);
    }

    void dropSince(long mark) {
        ids.dropSince(mark);
        writes.dropSince(mark);
        hasFlushedOldChanges &= hasWritten();
    }

    /** Reports a commit by the application itself. The waiting messages of its rows follow with the next commit. */
    void committedEarly() {
        writes.rowsCommitted();
        ids.committed();
    }

    /** Reports that the application is about to commit by itself. */
    public void commitsEarly() {
        if (lease != null) lease.commitsEarly();
    }

    public void refuseCommit(String why) {
        refusal = why;
    }

    void requireCommittable() {
        if (lease != null) lease.requireNotCancelled();
        watch.catchUp();
        if (refusal != null) throw new IllegalStateException(refusal + " Nothing was committed.");
    }

    /** A handler without the inbox may catch the violation of its own unique key. It has then nothing to commit. */
    void handlerReturned() {
        mustCommit = !hasFailed();
    }

    /** Refuses a commit that PostgreSQL would turn into a rollback. */
    public void requireNoFailedStatement() {
        if ((hasWritten() || mustCommit) && hasFailed())
            throw new IllegalStateException("A statement has failed, but the work continued. Nothing was committed."
                    + " To go on after an error, roll back to a savepoint.");
    }

    private boolean hasFailed() {
        return isConnected && PostgresDriver.hasFailed(connection());
    }

    boolean hasWritten() {
        return !writes.isEmpty();
    }

    void changedSettings() {
        hasSettings = true;
    }

    /** Interceptors make the same settings for all messages that share a transaction. */
    boolean prepareNext() {
        return (!hasSettings || requireNonNull(factory).interception().sharing() == Interception.Sharing.SAME_CONTEXT)
                && framework.clear();
    }

    /**
     * Stores the pending messages. Later ones wait again.
     *
     * @param before runs first if there are any, and may publish more
     */
    public void store(Runnable before) {
        requireCommittable();
        beforeEach = null;
        if (isEmpty()) return;
        before.run();
        var connection = lease == null ? source : this;
        if (seesEnd) writes.storeToSend(strategy(), connection, framework.hasCallbacks());
        else writes.store(strategy(), connection);
    }

    @Override
    public void release() {
        release(() -> {});
    }

    @Override
    public void release(Runnable before) {
        try {
            store(before);
        } finally {
            beforeEach = before;
        }
    }

    @Override
    public void committed() {
        writes.ended(true);
        ended();
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    /** Reports the commit. The messages still wait for {@link #committed}. */
    public void takeNoMore() {
        if (lease != null) lease.committed();
        hasEnded = true;
    }

    /** Promises a call of {@link #committed} or {@link #ended} right after the end and its callbacks. */
    public void expectEnd() {
        seesEnd = true;
    }

    /** Reports the end of the transaction, with or without a commit. */
    public void ended() {
        hasEnded = true;
        writes.ended(false);
    }

    @Override
    public boolean isEmpty() {
        return size() == 0;
    }

    @Override
    public int size() {
        return writes.waiting();
    }

    @Override
    public void setMuted(boolean isMuted) {
        this.isMuted = isMuted;
    }

    @Override
    public void removeAfter(int size) {
        writes.keepFirst(size);
    }
}
