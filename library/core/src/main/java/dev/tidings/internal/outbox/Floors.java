package dev.tidings.internal.outbox;

import dev.tidings.RelaySettings;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.OutboxRecords.Floor;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands the {@linkplain LaneCursor#floor floors} of the cursors from one owner of a lane to the next, through the store.
 * Without a floor, a new owner crosses all deleted rows that an old snapshot keeps. For the relay's thread only, between
 * two batches.
 */
final class Floors {

    private static final Logger log = LoggerFactory.getLogger(Relay.class);

    private final OutboxRecords records;
    private final String owner;
    private final RelaySettings settings;
    private final Environment environment;
    private final Map<Integer, Stored> stored = new HashMap<>(); // by lane
    private long due;

    private record Stored(LaneCursor cursor, long floor) {}

    Floors(OutboxRecords records, String owner, RelaySettings settings, Environment environment) {
        this.records = records;
        this.owner = owner;
        this.settings = settings;
        this.environment = environment;
        this.due = environment.nanoTime() + settings.lease().toNanos();
    }

    /** Starts new cursors at their floors. Returns whether there were any. Call it before each claim. */
    boolean startNew(Collection<LaneCursor> cursors) throws SQLException {
        var fresh = new HashMap<Integer, LaneCursor>();
        for (var cursor : cursors) if (storedFor(cursor) < 0) fresh.put(cursor.lane(), cursor);
        if (fresh.isEmpty()) return false;
        try {
            for (var floor : records.takeFloors(owner, fresh.keySet())) {
                var cursor = fresh.get(floor.lane());
                if (cursor != null && cursor.epoch() == floor.epoch()) cursor.startAbove(floor.id());
            }
        } finally { // no second attempt: the relay must not depend on floors
            fresh.forEach((lane, cursor) -> stored.put(lane, new Stored(cursor, cursor.floor())));
        }
        return true;
    }

    /** Stores the floors once in the time of a lease. */
    void storeIfDue(Collection<LaneCursor> cursors) {
        if (environment.nanoTime() - due < 0) return;
        store(cursors);
        due = environment.nanoTime() + settings.lease().toNanos();
    }

    /** Stores the floors that have moved. A failure only costs speed. */
    void store(Collection<LaneCursor> cursors) {
        var moved = new ArrayList<Floor>();
        for (var cursor : cursors) {
            long before = storedFor(cursor);
            if (before >= 0 && before != cursor.floor())
                moved.add(new Floor(cursor.lane(), cursor.epoch(), cursor.floor()));
        }
        if (moved.isEmpty()) return;
        try {
            records.storeFloors(owner, moved);
            for (var floor : moved)
                stored.computeIfPresent(floor.lane(), (lane, before) -> new Stored(before.cursor(), floor.id()));
        } catch (SQLException | RuntimeException e) {
            log.debug("cannot store the floors of lanes, owner={}: {}", owner, e.toString());
        }
    }

    /** Returns -1 for a new cursor. */
    private long storedFor(LaneCursor cursor) {
        var known = stored.get(cursor.lane());
        return known != null && known.cursor().equals(cursor) ? known.floor() : -1;
    }
}
