package dev.tidings.internal.publish;

import static java.util.Objects.requireNonNull;

import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.ScheduledMessage;
import dev.tidings.Transaction;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.publish.MessageFactory.Routed;
import dev.tidings.internal.transaction.ConnectionLease;
import dev.tidings.internal.transaction.PostgresDriver;
import dev.tidings.spi.DatabaseOutage.Query;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spi.WorkThread;
import dev.tidings.spi.store.PendingMessage;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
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
    private final List<PendingMessage> messages = new ArrayList<>();
    private final List<Mark> savepoints = new ArrayList<>();
    private final List<Mark> unsafe = new ArrayList<>();
    private @Nullable MessageFactory factory;
    private @Nullable PublishStrategy strategy;
    private @Nullable ConnectionLease lease;
    private @Nullable Correlation correlation;
    private @Nullable Runnable beforeEach; // set while each message is stored at its call
    private @Nullable String refusal;
    private int stored; // the first messages have gone to the strategy
    private int writes; // counts the calls that publish, schedule, cancel or append
    private boolean isConnected;
    private boolean mustCommit;
    private boolean hasSettings;
    private boolean isMuted;
    private boolean hasEnded;

    /** The state that a framework keeps beside the connection. */
    public interface Framework {

        /** Forgets the state of the last message. Returns false if the next one needs another transaction. */
        boolean clear();

        default void writeChanges() {}

        default boolean hasUnflushedChanges() {
            return false;
        }
    }

    /** @param messages how many were published before the savepoint */
    private record Mark(
            @Nullable Savepoint savepoint, @Nullable String name, int messages, int writes) {}

    public OwnedTransaction(Supplier<Connection> source, Framework framework) {
        this.source = source;
        this.framework = framework;
        this.usedKeys = new UsedKeys(source instanceof JoinedConnection);
    }

    /** A framework creates the owner when its transaction begins, which may be before Tidings exists. */
    static OwnedTransaction of(
            Supplier<Connection> source, boolean canShare, MessageFactory factory, PublishStrategy strategy) {
        var owner = source instanceof OwnedTransaction known ? known : new OwnedTransaction(source, () -> canShare);
        owner.factory = factory;
        owner.strategy = strategy;
        return owner;
    }

    void runUnder(ConnectionLease ofHandler) {
        lease = ofHandler;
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
        return connection;
    }

    @Override
    public Connection get() {
        return connection();
    }

    @Override
    public <T extends Record> Message<T> publish(T event, PublishOptions options) {
        strategy().requireRoom();
        return hold(List.of(requireNonNull(factory).message(event, options))).getFirst();
    }

    @Override
    public <T extends Record> List<Message<T>> publishAll(List<T> events, PublishOptions options) {
        strategy().requireRoom();
        var each = MessageFactory.forEach(options);
        return hold(events.stream()
                .map(event -> requireNonNull(factory).message(event, each))
                .toList());
    }

    private <T extends Record> List<Message<T>> hold(List<Routed<T>> more) {
        var encoded = pending(more);
        if (!isMuted) messages.addAll(encoded);
        if (beforeEach != null) release(beforeEach);
        return more.stream().map(Routed::message).toList();
    }

    private List<PendingMessage> pending(List<? extends Routed<?>> more) {
        writes++;
        return UsedKeys.in(this, () -> requireNonNull(factory).pending(more, this));
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Duration delay, T event, PublishOptions options) {
        return schedule(strategy().now(this).plus(delay), event, options);
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Instant due, T event, PublishOptions options) {
        var exact = due.truncatedTo(ChronoUnit.MICROS);
        var routed = requireNonNull(factory).scheduled(event, exact, options);
        if (!isMuted) strategy().schedule(pending(List.of(routed)).getFirst(), exact, this);
        return new ScheduledMessage<>(routed.message(), exact);
    }

    @Override
    public boolean cancel(String id) {
        writes++;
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
        if (owner != null) owner.writes++;
    }

    /** Flushes first, so that a rollback cannot undo the rows of earlier messages. */
    @Nullable
    Savepoint setSavepoint(@Nullable String name, Query<@Nullable Savepoint> set) throws SQLException {
        if (writes > 0 && !OWN_SAVEPOINT.equals(name)) {
            // The changes may be older than a savepoint that had no reason to flush.
            var unflushed =
                    savepoints.stream().filter(mark -> mark.writes() == 0).toList();
            if (!unflushed.isEmpty() && framework.hasUnflushedChanges()) unsafe.addAll(unflushed);
            framework.writeChanges();
        }
        var savepoint = set.run();
        savepoints.add(new Mark(savepoint, name, messages.size(), writes));
        return savepoint;
    }

    /** @param savepoint the object or the name */
    void rolledBackTo(Object savepoint) {
        int index = indexOf(savepoint);
        if (index < 0) {
            if (!isEmpty())
                refuseCommit(
                        "The transaction has rolled back to a savepoint that Tidings has not seen. Set it with setSavepoint().");
            return;
        }
        var mark = savepoints.get(index);
        savepoints.subList(index + 1, savepoints.size()).clear();
        if (unsafe.contains(mark) || (mark.writes() < writes && framework.hasUnflushedChanges()))
            refuseCommit("A rollback to a savepoint has dropped messages, but cannot undo changed entities."
                    + " Flush before the savepoint, and flush or clear before the rollback.");
        writes = mark.writes();
        removeAfter(Math.max(0, mark.messages() - stored));
    }

    void released(Object savepoint) {
        int index = indexOf(savepoint);
        if (index >= 0) savepoints.subList(index, savepoints.size()).clear();
    }

    /** The database finds the newest savepoint of a name, whichever object the application has kept. */
    private int indexOf(Object wanted) {
        for (int i = savepoints.size() - 1; i >= 0; i--) {
            var mark = savepoints.get(i);
            if (wanted.equals(mark.name())) return i;
            if (wanted.equals(mark.savepoint())) return mark.name() == null ? i : indexOf(mark.name());
        }
        return -1;
    }

    /** Reports a rollback of the whole connection. A handler must not go on: its message would count as handled. */
    public void rolledBack() {
        removeAfter(0);
        if (lease != null) refuseCommit(ROLLED_BACK);
    }

    public void refuseCommit(String why) {
        refusal = why;
    }

    void requireCommittable() {
        if (refusal != null) throw new IllegalStateException(refusal + " Nothing was committed.");
    }

    /** A handler without the inbox may catch the violation of its own unique key. It has then nothing to commit. */
    void handlerReturned() {
        mustCommit = !hasFailed();
    }

    /** Refuses a commit that PostgreSQL would turn into a rollback. Call it last. */
    public void requireNoFailedStatement() {
        if ((writes > 0 || mustCommit) && hasFailed())
            throw new IllegalStateException("A statement has failed, but the work continued. Nothing was committed."
                    + " To go on after an error, roll back to a savepoint.");
    }

    private boolean hasFailed() {
        return isConnected && PostgresDriver.hasFailed(connection());
    }

    boolean hasWritten() {
        return writes > 0;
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
        var leaving = List.copyOf(messages.subList(stored, messages.size()));
        stored = messages.size();
        strategy().beforeCommit(leaving, lease == null ? source : this);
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
        if (stored > 0 && !hasEnded) strategy().committed(List.copyOf(messages));
        hasEnded = true;
    }

    @Override
    public boolean isEmpty() {
        return size() == 0;
    }

    @Override
    public int size() {
        return messages.size() - stored;
    }

    @Override
    public void setMuted(boolean isMuted) {
        this.isMuted = isMuted;
    }

    @Override
    public void removeAfter(int size) {
        if (size() > size) messages.subList(stored + size, messages.size()).clear();
    }
}
