package dev.tidings.internal.outbox;

import dev.tidings.RelaySettings;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.Lanes;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the lanes of this instance: extends their leases, takes free lanes up to its share, and gives back the
 * others. The share is all lanes or none, unless a relay is behind (ADR 38). For the relay's thread only.
 */
final class Leases {

    private static final Logger log = LoggerFactory.getLogger(Relay.class);

    /** The first and the last of a series of unconfirmed messages. An endless series must not block the lane. */
    private record Pin(long first, long last) {

        boolean isRecent(long now) {
            return now - last < PublishRetry.LATE_COPY.toNanos();
        }

        boolean holds(long now) {
            return isRecent(now) && now - first < 2 * PublishRetry.LATE_COPY.toNanos();
        }
    }

    private final Lanes lanes;
    private final String owner;
    private final RelaySettings settings;
    private final Environment environment;
    private final RelayLoad load;
    private final Map<Integer, LaneCursor> cursors = new HashMap<>();
    private final Map<Integer, Pin> pins = new HashMap<>();
    private long since; // of the last renewal
    private long due;
    private boolean begun;
    private boolean isBalanced;
    private int share = Lane.COUNT;
    private volatile int owners = 1;
    private long shareChanged;

    Leases(Lanes lanes, String owner, RelaySettings settings, Environment environment) {
        this.lanes = lanes;
        this.owner = owner;
        this.settings = settings;
        this.environment = environment;
        this.load = new RelayLoad(settings);
    }

    Collection<LaneCursor> cursors() {
        return cursors.values();
    }

    String owner() {
        return owner;
    }

    /** Returns whether this instance takes part in the sharing of lanes. */
    boolean begun() {
        return begun;
    }

    /** Returns whether another relay does all the work. */
    boolean standBy() {
        return share == 0 && cursors.isEmpty();
    }

    /** Returns the number of running relays. Any thread may ask. */
    int owners() {
        return owners;
    }

    RelayLoad load() {
        return load;
    }

    Set<Integer> lanes() {
        return cursors.keySet();
    }

    /** Returns whether the leases are still valid, so that claimed rows may be published. */
    boolean hold(long now) {
        return begun && isWithin(settings.lease(), since, now);
    }

    /**
     * Returns whether a lease that was requested at {@code since} is still valid. One tenth is a reserve, because
     * clocks of two machines differ.
     */
    static boolean isWithin(Duration lease, long since, long now) {
        return now - since < lease.toNanos() / 10 * 9;
    }

    long untilDue(long now) {
        return begun ? Math.max(0, due - now) : 0;
    }

    /** Returns whether {@link #keep} has work. */
    boolean needKeeping() {
        return !isBalanced || untilDue(environment.nanoTime()) == 0;
    }

    /**
     * Extends the leases and balances the lanes, if due. Call it between two batches, when no row is being published.
     *
     * @return whether it has given lanes back
     */
    boolean keep() throws SQLException {
        if (!needKeeping()) return false;
        if (untilDue(environment.nanoTime()) == 0) renew();
        isBalanced = true;
        if (cursors.size() > share) return giveBack();
        if (cursors.size() < share) take();
        return false;
    }

    /** Keeps a lane for a while, so that its next messages follow an unconfirmed one on the same connection. */
    void pin(int lane) {
        long now = environment.nanoTime();
        pins.merge(lane, new Pin(now, now), (old, fresh) -> old.isRecent(now) ? new Pin(old.first(), now) : fresh);
    }

    boolean isPinned() {
        long now = environment.nanoTime();
        return pins.entrySet().stream()
                .anyMatch(each ->
                        cursors.containsKey(each.getKey()) && each.getValue().holds(now));
    }

    /** Extends the leases during a batch, if possible. Otherwise the batch ends with its leases. */
    void renewIfPossible() {
        try {
            renew();
        } catch (SQLException | RuntimeException e) {
            log.debug("cannot extend leases, owner={}: {}", owner, e.toString());
            due = environment.nanoTime() + settings.lease().toNanos() / 20;
        }
    }

    private void renew() throws SQLException {
        long now = environment.nanoTime(); // read first, so that the lease ends here before it ends in the database
        var renewal = lanes.renew(owner, settings.lease(), load.isBehind(now));

        isBalanced = false;
        adopt(renewal.held());
        if (!begun || renewal.owners() != owners || renewal.share() != share) shareChanged = now;
        owners = renewal.owners();
        since = now;
        begun = true;
        due = now + settings.lease().toNanos() / 3;
        share = renewal.share();
    }

    /** Makes {@link #keep} ask again, because lanes are free, or may be lost after a failure of the database. */
    void lookAgain() {
        due = environment.nanoTime();
    }

    void leave() throws SQLException {
        begun = false;
        cursors.clear();
        lanes.leave(owner);
    }

    private boolean giveBack() throws SQLException {
        long now = environment.nanoTime();
        var free = cursors.keySet().stream()
                .filter(lane -> !pins.containsKey(lane) || !pins.get(lane).holds(now))
                .toList();
        var surplus = free.subList(Math.max(0, free.size() - (cursors.size() - share)), free.size());
        if (surplus.isEmpty()) return false;
        lanes.release(owner, surplus);
        cursors.keySet().removeAll(surplus);
        log.info("gave lanes to other instances, owner={} given={} kept={}", owner, surplus.size(), cursors.size());
        return true;
    }

    private void take() throws SQLException {
        var taken = lanes.take(owner, share - cursors.size(), settings.lease());
        taken.forEach((lane, epoch) -> cursors.put(lane, new LaneCursor(lane, epoch)));
        if (!taken.isEmpty()) log.info("took lanes, owner={} lanes={} new={}", owner, cursors.size(), taken.size());
        // After a change, others give lanes back, or their leases end. Later the rest stays with them: shares round up.
        long now = environment.nanoTime();
        if (cursors.size() < share && now - shareChanged < 2 * settings.lease().toNanos())
            due = now + settings.lease().toNanos() / 20;
    }

    /** Drops the cursors of lost lanes. A lane that was lost and taken again has a new epoch and gets a new cursor. */
    private void adopt(Map<Integer, Long> held) {
        var lost = new ArrayList<Integer>();
        cursors.forEach((lane, cursor) -> {
            if (!Long.valueOf(cursor.epoch()).equals(held.get(lane))) lost.add(lane);
        });
        if (!lost.isEmpty()) log.warn("lost lanes because their leases ended, owner={} lost={}", owner, lost.size());
        cursors.keySet().removeAll(lost);
        held.forEach((lane, epoch) -> cursors.computeIfAbsent(lane, none -> new LaneCursor(lane, epoch)));
    }

    /** Returns null if the lane was lost since that epoch. */
    @Nullable
    LaneCursor cursor(int lane, long epoch) {
        var cursor = cursors.get(lane);
        return cursor != null && cursor.epoch() == epoch ? cursor : null;
    }

    /** Returns the cursors of these positions by lane, without those of lost lanes. */
    Map<Integer, LaneCursor> cursorsOf(List<OutboxRecords.Position> positions) {
        var some = HashMap.<Integer, LaneCursor>newHashMap(positions.size());
        for (var each : positions) {
            var cursor = cursor(each.lane(), each.epoch());
            if (cursor != null) some.put(each.lane(), cursor);
        }
        return some;
    }
}
