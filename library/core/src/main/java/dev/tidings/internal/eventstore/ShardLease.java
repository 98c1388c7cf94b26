package dev.tidings.internal.eventstore;

import static java.util.Objects.requireNonNull;

import dev.tidings.eventstore.Projection;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.ProjectionLog.Lease;
import dev.tidings.internal.store.ProjectionLog.Owner;
import dev.tidings.internal.store.ProjectionLog.Permit;
import dev.tidings.internal.store.ProjectionLog.Registration;
import dev.tidings.internal.store.ProjectionLog.Shard;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.Environment;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The right of this instance to work on one shard of a projection. Each transaction locks the lease first, so an owner
 * that was replaced commits nothing. For one thread at a time, except {@link #define}.
 */
final class ShardLease {

    /** {@link ProjectionLog#hold} allows a transaction to be silent for so many leases. */
    private static final int SILENT_LEASES = 6;

    private static final Duration UNTIL_UNLOCKED = Duration.ofSeconds(1);
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(10);

    /** An instance without the shard looks this often whether the projection has got another name. */
    private static final Duration BETWEEN_REGISTRATIONS = Duration.ofSeconds(30);

    private final Supplier<ProjectionPast.Start> preparation;
    private final Registration registration;
    private final Shard shard;
    private final Owner owner;
    private final Duration length;
    private final ProjectionLog log;
    private final UnitOfWork unitOfWork;
    private final Environment environment;
    private volatile boolean isDefined;
    private boolean isRegistered;
    private long registeredAt;
    private boolean hasClaimed;
    private @Nullable Lease current;
    private long claimedAt;
    private long savedPosition;

    /** The length of the lease that decides how long a transaction may be silent. */
    private Duration lengthForSilence;

    ShardLease(
            Projection projection, Registration registration, Shard shard, Owner owner, ProjectionRunner.Parts parts) {
        this.preparation = () -> parts.past().prepare(projection);
        this.registration = registration;
        this.shard = shard;
        this.owner = owner;
        this.length = projection.settings().lease();
        this.lengthForSilence = length;
        this.log = parts.progress();
        this.unitOfWork = parts.work().bookkeeping();
        this.environment = parts.environment();
    }

    /** Thrown if another instance has taken the shard, or the projection has a newer definition. */
    static final class LostException extends Exception {

        private static final long serialVersionUID = 1;
    }

    /** Work in a transaction that holds the shard. */
    interface Work<R> {
        R in(UnitOfWork.Batch batch, Permit permit) throws Exception;
    }

    /** Tells other instances which events this version handles, if a committed transaction has not done so yet. */
    void define(Connection transaction) throws SQLException {
        if (!isDefined) log.define(transaction, shard.projection(), owner.types());
    }

    boolean isDefined() {
        return isDefined;
    }

    void defined() {
        isDefined = true;
    }

    /** Returns false while the projection runs under another name. */
    private boolean register() throws Exception {
        if (isRegistered) return true;
        var start = preparation.get();
        if (start == ProjectionPast.Start.WAIT) return false;
        if (start == ProjectionPast.Start.RENAMED) isDefined = false;
        unitOfWork.callAll(batch -> {
            define(batch.connection());
            return shard;
        });
        defined();
        log.register(registration);
        isRegistered = true;
        registeredAt = environment.nanoTime();
        return true;
    }

    /** Returns the name of the shard in the log. */
    String name() {
        return shard.count() == 1 ? shard.projection() : shard.projection() + "#" + shard.number();
    }

    /** Returns how long a transaction may send no statement before the database takes this instance for frozen. */
    Duration silence() {
        return lengthForSilence.multipliedBy(SILENT_LEASES);
    }

    /** Allows further transactions to be silent for a little longer than this time. */
    void allowSilence(Duration time) {
        var needed = time.dividedBy(SILENT_LEASES - 1);
        if (needed.compareTo(lengthForSilence) > 0) lengthForSilence = needed;
    }

    Duration renewal() {
        return length.dividedBy(3);
    }

    /**
     * Claims the shard, or extends the lease after a third of its length.
     *
     * @return the same lease until it is extended; null while another instance has the shard
     */
    @Nullable
    Lease claim() throws Exception {
        if (!register()) return null;
        long now = environment.nanoTime();
        if (current != null && now - claimedAt < renewal().toNanos()) return current;
        current = log.claim(shard, owner, length);
        claimedAt = now;
        if (current != null) savedPosition = current.position();
        // A failover before the first claim is not reported, and may have lost the registration.
        if (current == null && !hasClaimed) forgetAll();
        if (current == null && now - registeredAt > BETWEEN_REGISTRATIONS.toNanos()) isRegistered = false;
        hasClaimed = true;
        return current;
    }

    /** Returns the stored position of the shard. */
    long position() {
        return savedPosition;
    }

    /** Makes the next claim read the position from the database. */
    void forget() {
        current = null;
    }

    /** Also registers again, because the database may be another server now. */
    void forgetAll() {
        forget();
        isRegistered = false;
        isDefined = false;
    }

    /** Gives the lease back, so that another instance can claim the shard at once. */
    void end() {
        if (current != null) giveBack();
    }

    /** Gives the lease back, even if this instance has forgotten it after a failure. */
    void giveBack() {
        current = null;
        log.claim(shard, owner, Duration.ZERO);
    }

    /** Stores a position in a transaction that holds the shard, and returns it. */
    long store(Connection transaction, long position) throws SQLException {
        log.advance(transaction, shard, position);
        return position;
    }

    /** The transaction that stores this position has committed. */
    void stored(long position) {
        savedPosition = position;
    }

    /**
     * Waits until the database has ended a transaction that this instance has aborted.
     *
     * @throws LostException after a second, because a locked shard looks like a lost one
     */
    void awaitUnlocked() throws Exception {
        long end = environment.nanoTime() + UNTIL_UNLOCKED.toNanos();
        while (true) {
            try {
                inTransaction((batch, permit) -> permit);
                return;
            } catch (LostException e) {
                if (environment.nanoTime() - end >= 0) throw e;
                environment.await(new CountDownLatch(1), BETWEEN_TRIES);
            }
        }
    }

    <R> R inTransaction(Work<R> work) throws Exception {
        return inTransaction(unitOfWork, work);
    }

    /**
     * Nobody can claim the shard during the transaction. After slow work, the commit extends the lease, so that this
     * instance still has the shard afterwards.
     */
    <R> R inTransaction(UnitOfWork transactions, Work<R> work) throws Exception {
        var held = requireNonNull(current);
        var toHold = withLength(held, lengthForSilence);
        long expected = savedPosition;
        long halfOver = claimedAt + length.dividedBy(2).toNanos();
        return transactions.callAll(batch -> {
            var permit = log.hold(batch.connection(), toHold);
            // The position differs if an earlier commit took effect but threw an exception, for example in Spring.
            if (permit == null || permit.position() != expected) throw new LostException();
            batch.setMuted(!permit.isLive());
            R result = work.in(batch, permit);
            if (environment.nanoTime() - halfOver >= 0) log.extend(batch.connection(), held);
            return result;
        });
    }

    private static Lease withLength(Lease lease, Duration length) {
        return new Lease(
                lease.shard(),
                lease.owner(),
                lease.epoch(),
                lease.position(),
                length,
                lease.hasOwnerDied(),
                lease.definition());
    }
}
