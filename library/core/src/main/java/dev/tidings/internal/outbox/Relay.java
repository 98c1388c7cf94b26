package dev.tidings.internal.outbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.RelaySettings;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.background.FaultLog;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.background.IdlePoll;
import dev.tidings.internal.publish.PublishStrategy;
import dev.tidings.internal.publish.UnroutableLog;
import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.OutboxSignal;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Reservation;
import dev.tidings.internal.store.Schedule;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the messages of the outbox that no {@link Sender} has, at least once and in order for each subject. It holds
 * lanes in turn with the relays of other instances, and has no transaction open while it waits for the broker.
 *
 * <p>Thread-safe. {@link #start()} and {@link #close} are idempotent, legal in any order and bounded in time.
 */
public final class Relay {

    private static final Logger log = LoggerFactory.getLogger(Relay.class);

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
    private static final Duration LONGEST_DRAIN = Duration.ofSeconds(3);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

    /** Poll interval for held rows whose predecessor is gone. */
    private static final Duration LOOK_FOR_STRANDED = Duration.ofSeconds(1);

    /** As a signal, it says that a relay has given its lanes back. */
    private static final long NO_LANES = 0;

    private final Outbox outbox;
    private final Schedule schedule;
    private final DueMessages due;
    private final OutboxRecords records;
    private final OutboxSignal signal;
    private final Broker broker;
    private final String owner;
    private final RelaySettings settings;
    private final Environment environment;
    private final Leases leases;
    private final CursorCheck check;
    private final Floors floors;
    private final UnreadLanes unread;
    private final IdlePoll poll;
    private final OutboxLimit limit;
    private final ReservedRows reserved;
    private final Pressure pressure;
    private final RelayRests rests;
    private final UnroutableLog unroutable;
    private final Sender sender;
    private final BackgroundTask task;
    private final ReentrantLock lifecycle = new ReentrantLock();
    private volatile OutboxSignal.@Nullable Listening listening; // written under lifecycle
    private final AtomicBoolean lanesAreFree = new AtomicBoolean();
    private volatile long lanesHere; // one bit for each lane
    private int turn;
    private @Nullable ClaimedRows batch; // for the relay's thread; null between two batches
    private OutboxRecords.Place stranded = OutboxRecords.Place.FIRST; // for the relay's thread, like the next field
    private long lookForStrandedAt;
    private @Nullable Long cutOffSince; // for the relay's thread

    private Relay(StoreParts store, Broker broker, String owner, RelaySettings settings, Environment environment) {
        var parts = store.outbox();
        this.outbox = parts.outbox();
        this.schedule = parts.schedule();
        this.due = new DueMessages(parts.schedule(), this::wakeAll, environment);
        this.records = parts.records();
        this.signal = parts.signal();
        this.broker = broker;
        this.owner = owner;
        this.settings = settings;
        this.environment = environment;
        this.leases = new Leases(parts.lanes(), owner, settings, environment);
        this.check = new CursorCheck(records, owner, environment);
        this.limit = new OutboxLimit(store.outboxView(), settings.maxWaiting());
        this.reserved = new ReservedRows(outbox, broker, environment);
        this.pressure = new Pressure(environment::nanoTime, leases::owners);
        this.rests = new RelayRests(pressure);
        this.unroutable = new UnroutableLog(broker);
        this.sender = new Sender(outbox, new Dispatch(broker, unroutable), this::wake, settings, environment);
        this.floors = new Floors(records, owner, settings, environment);
        this.unread = new UnreadLanes(settings);
        this.poll = new IdlePoll(this::wakeHere, environment);
        this.task = BackgroundTask.onOwnThread(
                "tidings-relay", environment, new FailurePauses(FIRST_PAUSE, LONGEST_PAUSE), new Relaying());
    }

    /** @param owner unique for each start of an instance */
    public static Relay of(
            StoreParts store, Broker broker, String owner, RelaySettings settings, Environment environment) {
        return new Relay(store, broker, requireNonNull(owner, "owner"), settings, environment);
    }

    /** Returns the strategy that stores messages in the outbox, for this relay to publish. */
    public PublishStrategy publishStrategy() {
        return new StoreInOutbox(outbox, schedule, limit, this, sender);
    }

    Pressure pressure() {
        return pressure;
    }

    public void addChoresTo(Housekeeper housekeeper) {
        if (settings.maxWaiting() > 0) housekeeper.add("outbox-limit", limit);
    }

    /** Starts the relay, even if database or broker are down. */
    public void start() {
        lifecycle.lock();
        try {
            if (listening != null || task.isStopping()) return;
            listening = signal.listen(this::heard);
            due.start();
            task.start();
            sender.start();
        } finally {
            lifecycle.unlock();
        }
    }

    /**
     * Publishes the waiting messages and gives the lanes back. Later messages stay for other instances or the next
     * start.
     */
    public void close(Duration timeout) {
        OutboxSignal.Listening signals;
        long began = environment.nanoTime();
        lifecycle.lock();
        try {
            sender.close(timeout.dividedBy(2));
            task.stop();
            due.close();
            signals = listening;
        } finally {
            lifecycle.unlock();
        }
        try {
            if (!task.awaitEnd(timeout.minusNanos(environment.nanoTime() - began))) task.interrupt();
        } catch (InterruptedException e) {
            task.interrupt();
            Thread.currentThread().interrupt();
        }
        if (signals != null) signals.close(); // last, because the relay sends a signal when it leaves
    }

    /** Returns how many lanes this relay holds. */
    public int lanes() {
        return Long.bitCount(lanesHere);
    }

    /** Returns how many instances run a relay on this outbox. */
    public int instances() {
        return leases.owners();
    }

    public void found(DueWork.Found work) {
        poll.found(work.outbox());
        due.found(work);
    }

    /** Wakes the relays that hold the lanes of committed messages. */
    void wake(List<PendingMessage> messages) {
        long lanes = 0;
        for (var each : messages) lanes |= UnreadLanes.of(Reservation.lane(each));
        boolean hurries = pressure.isOn() && Pressure.isUrgent(messages);
        long elsewhere = wakeFor(lanes);
        if (hurries) hurry();
        if (elsewhere != 0) signal.send(hurries ? UnreadLanes.ALL : elsewhere);
    }

    private void heard(long lanes) {
        if (lanes == NO_LANES) lanesAreFree.set(true);
        if (lanes == NO_LANES || lanes == UnreadLanes.ALL) wakeHere();
        else wakeFor(lanes);
    }

    /** Wakes this relay if it holds any of these lanes. Returns the others. */
    private long wakeFor(long lanes) {
        long here = lanes & lanesHere;
        if (here != 0) {
            unread.add(here);
            if (!rests.isResting()) task.wake();
        }
        return lanes & ~here;
    }

    private void wakeHere() {
        unread.addAll();
        hurry();
    }

    private void hurry() {
        rests.hurry();
        task.wake();
    }

    private void wakeAll() {
        wakeHere();
        signal.send(UnreadLanes.ALL);
    }

    private final class Relaying implements BackgroundTask.Pass {

        @Override
        public Duration run() throws SQLException, InterruptedException {
            var rest = rests.untilPass(environment.nanoTime());
            if (rest.isPositive()) return rest;
            if (lanesAreFree.getAndSet(false)) leases.lookAgain();
            unread.skipIfIdle(poll, environment.nanoTime());
            boolean published = pass(unread.begin(environment.nanoTime()));
            long now = environment.nanoTime();
            var sleep = unread.end(published, expectsMore(), now, untilDue(now));
            sleep = Collections.min(List.of(sleep, reserved.lookAgain(unread)));
            if (published) return Duration.ZERO;
            return batch == null ? sleep : Collections.min(List.of(sleep, batch.untilEnd()));
        }

        @Override
        public void failed() {
            leases.lookAgain();
            unread.addAll();
        }

        @Override
        public void end(boolean interrupted) {
            if (!interrupted) drain();
            if (leases.isPinned())
                log.warn("messages are unconfirmed, owner={}; the lanes stay until their leases end", owner);
            else leave();
        }
    }

    /** Publishes messages that were committed just before the close, if database and broker answer. */
    private void drain() {
        try {
            if (leases.standBy()) leases.lookAgain(); // it has not heard whether the active relay is gone
            long deadline = environment.nanoTime() + LONGEST_DRAIN.toNanos();
            do leases.cursors().forEach(LaneCursor::searchAtOnce);
            while (environment.nanoTime() < deadline && pass(UnreadLanes.ALL));
            floors.store(leases.cursors());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (SQLException | RuntimeException | Error e) { // the lanes must be given back all the same
            FaultLog.tell(() -> log.debug("messages left in outbox at shutdown, owner={}: {}", owner, e.toString()));
        }
    }

    /** Returns the nanoseconds until the next renewal or search of a gap. */
    private long untilDue(long now) {
        long until = leases.begun() ? leases.untilDue(now) : Long.MAX_VALUE;
        for (var cursor : leases.cursors()) until = Math.min(until, cursor.untilSweep(now));
        return until;
    }

    private boolean expectsMore() {
        return leases.cursors().stream()
                .anyMatch(reserved.explainGaps() ? LaneCursor::searchesRange : LaneCursor::expectsMore);
    }

    private void leave() {
        batch = null;
        lanesHere = 0;
        try {
            leases.leave();
            signal.send(NO_LANES);
        } catch (SQLException | RuntimeException | Error e) {
            log.debug("cannot give lanes back, owner={}; their leases will end: {}", owner, e.toString());
        }
    }

    /** Publishes one claim from these lanes. Returns whether another may follow at once. */
    private boolean pass(long lanes) throws SQLException, InterruptedException {
        try {
            if (!settleUnlessGrowing()) return false;
            return claim(batch == null ? prepareBatch(lanes) : lanes);
        } catch (SQLException | InterruptedException | RuntimeException e) {
            if (e instanceof InterruptedException && batch != null) batch.pinUnconfirmed();
            endBatch(); // deletes nothing: the database may be another server now, on which the ids mean other rows
            throw e;
        } catch (Error e) { // the cursors may be wrong: the next owner of the lanes reads all rows again
            leave();
            throw e;
        }
    }

    /** Does the work that must meet no unsettled row. Returns the lanes to read. */
    private long prepareBatch(long lanes) throws SQLException {
        if (broker.takesMessages()) {
            cutOffSince = null;
            if (leases.keep()) signal.send(NO_LANES);
        } else {
            waitForBroker();
        }
        noteLanes();
        if (!broker.takesMessages()) return NO_LANES;
        floors.storeIfDue(leases.cursors());
        long wanted = floors.startNew(leases.cursors()) ? UnreadLanes.ALL : lanes;
        if ((wanted & lanesHere) == NO_LANES) return NO_LANES;
        check.runIfDue(leases.cursors());
        freeStranded();
        return wanted;
    }

    private boolean claim(long lanes) throws SQLException, InterruptedException {
        var positions = positions(lanes);
        if (positions.isEmpty()) return false;
        var room = batch == null ? new OutboxRecords.Limit(settings.batch(), settings.batchBytes()) : batch.room();
        var claim = records.claim(owner, positions, room);
        var cursors = leases.cursorsOf(positions);
        var found = reserved.find(claim.rows(), cursors);
        var rows = reserved.others(noteSeen(positions, claim), found, cursors);
        rests.claimed(claim, room);
        leases.load().claimed(rows, leases.lanes().size(), environment.nanoTime());
        if (!rows.isEmpty()) {
            if (batch == null)
                batch = new ClaimedRows(records, new Dispatch(broker, unroutable), leases, settings, environment);
            batch.add(rows);
        }
        boolean published = !rows.isEmpty() && settleUnlessGrowing();
        if (!expectsMore()) unread.finished(claim, rows);
        return published;
    }

    /** Returns false if a batch has ended without any progress, so that the relay must pause. */
    private boolean settleUnlessGrowing() throws SQLException, InterruptedException {
        var open = batch;
        if (open == null || (open.mayGrow() && !task.isStopping() && broker.takesMessages())) return true;
        boolean hasMoved = open.settle();
        endBatch();
        return hasMoved;
    }

    private void endBatch() {
        if (batch != null && batch.end()) unread.addAll();
        batch = null;
    }

    private void freeStranded() throws SQLException {
        long now = environment.nanoTime();
        if (now - lookForStrandedAt < 0) return;
        stranded = records.freeStranded(owner, stranded);
        lookForStrandedAt = now + LOOK_FOR_STRANDED.toNanos();
    }

    /** Takes no lanes, and gives its own to other instances after a while, because they may still reach the broker. */
    private void waitForBroker() throws SQLException {
        long now = environment.nanoTime();
        if (cutOffSince == null) cutOffSince = now;
        if (now - cutOffSince < settings.lease().toNanos()) {
            if (leases.untilDue(now) == 0) leases.renewIfPossible();
        } else if (leases.begun()) {
            log.warn("broker unavailable, owner={}; lanes go to other instances: {}", owner, broker.status());
            leases.leave();
        }
    }

    private void noteLanes() {
        long lanes = 0;
        for (int lane : leases.lanes()) lanes |= UnreadLanes.of(lane);
        lanesHere = lanes;
        requireNonNull(listening).standBy(leases.standBy());
    }

    /** Rotates the lanes, so that none always comes last. Those that search a range come first, as their turn is rare. */
    private List<OutboxRecords.Position> positions(long lanes) {
        long now = environment.nanoTime();
        if (!leases.hold(now)) return List.of();
        var positions = new ArrayList<OutboxRecords.Position>();
        for (var cursor : leases.cursors())
            if ((lanes & UnreadLanes.of(cursor.lane())) != 0) positions.add(cursor.position(now));
        if (!positions.isEmpty()) Collections.rotate(positions, turn++ % positions.size());
        positions.sort(Comparator.comparing(each -> each.sweep().to() == 0));
        return positions;
    }

    /** Returns the rows that may leave now. */
    private List<OutboxRecord> noteSeen(List<OutboxRecords.Position> positions, OutboxRecords.Claim claim) {
        var byLane = LaneCursor.idsByLane(claim.rows());
        var early = new HashSet<OutboxRecord.Key>();
        for (var asked : positions) {
            var cursor = leases.cursor(asked.lane(), asked.epoch());
            if (cursor == null) continue;
            for (long id : cursor.seen(asked, byLane.getOrDefault(asked.lane(), List.of()), claim))
                early.add(new OutboxRecord.Key(asked.lane(), id));
        }
        if (early.isEmpty()) return claim.rows();
        return claim.rows().stream().filter(row -> !early.contains(row.key())).toList();
    }
}
