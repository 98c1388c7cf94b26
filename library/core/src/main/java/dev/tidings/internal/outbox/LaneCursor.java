package dev.tidings.internal.outbox;

import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The position of the relay in one lane: the highest id that it has seen, and the lower ids that are still missing.
 *
 * <p>The relay reads only rows above the highest id. A scan from the lowest id would cross all deleted rows that vacuum
 * has not removed yet.
 *
 * <p>Transactions do not commit in the order of their ids, so a row with a lower id may appear later. A transaction
 * gets its own id before the id of its first row. Each transaction that may still bring a missing row is therefore
 * below the {@code xmax} of the snapshot that showed the gap. The cursor forgets a missing row when a later snapshot
 * has an {@code xmin} of at least that {@code xmax} and does not show the row. It keeps a wide gap as a range and
 * searches it from time to time.
 *
 * <p>A row leaves only if its claim has covered all rows that may still appear below it. Otherwise a later message of a
 * subject could overtake an earlier one. No id is both listed and in the range.
 *
 * <p>All this holds only while ids grow. {@link CursorCheck} finds rows that the cursor has passed all the same.
 */
final class LaneCursor {

    /** The most missing ids that are listed. More become a range. */
    private static final int MOST_LISTED = 500;

    /** Asks for no new rows, because no id is higher. */
    private static final long NOTHING_NEW = Long.MAX_VALUE;

    private static final long SWEEP_SOON_NANOS = 10_000_000;
    private static final long SWEEP_LATE_NANOS = 100_000_000;

    private final int lane;
    private final long epoch;
    private long highest;
    private final TreeMap<Long, Long> missing = new TreeMap<>(); // id → xmax when it was missed
    private final TreeSet<Long> again = new TreeSet<>();
    private final TreeMap<Long, Postponed> postponed = new TreeMap<>();
    private OutboxRecords.Sweep range = OutboxRecords.Sweep.NONE;
    private long rangeXmax;
    private long lastSweep;
    private long sweepEvery = SWEEP_SOON_NANOS;

    /** A row that a sender has, or that follows such a row. No claim asks for it until it is {@link #again}. */
    record Postponed(String line, boolean isOfSender, long storedAt) {}

    LaneCursor(int lane, long epoch) {
        this.lane = lane;
        this.epoch = epoch;
    }

    int lane() {
        return lane;
    }

    long epoch() {
        return epoch;
    }

    /** Returns the rows to ask for next. */
    OutboxRecords.Position position(long now) {
        if (!expectsMore())
            return new OutboxRecords.Position(lane, epoch, highest, List.of(), OutboxRecords.Sweep.NONE);
        var ids = new TreeSet<>(again);
        ids.addAll(missing.keySet());
        if (range.to() > 0) {
            if (lastSweep != 0 && now - lastSweep < sweepEvery) {
                var below = List.copyOf(ids.headSet(range.after(), true));
                return new OutboxRecords.Position(lane, epoch, NOTHING_NEW, below, OutboxRecords.Sweep.NONE);
            }
            lastSweep = now | 1;
        }
        long after = again.size() + postponed.size() > MOST_LISTED ? NOTHING_NEW : highest;
        return new OutboxRecords.Position(lane, epoch, after, List.copyOf(ids), range);
    }

    /** Returns how many nanoseconds new rows must still wait for a search of the range. The maximum if they need not. */
    long untilSweep(long now) {
        long left = lastSweep + sweepEvery - now;
        return range.to() > 0 && lastSweep != 0 && left > 0 ? left : Long.MAX_VALUE;
    }

    /** Returns whether the cursor may ask for rows that it has seen before. */
    boolean searchesRange() {
        return range.to() > 0;
    }

    /** Makes the next position search the range. */
    void searchAtOnce() {
        lastSweep = 0;
    }

    /** Returns whether rows may appear that no signal announces. */
    boolean expectsMore() {
        return !missing.isEmpty() || !again.isEmpty() || !postponed.isEmpty() || range.to() > 0;
    }

    /**
     * Updates the position from an answer.
     *
     * @param ids the rows of this lane in the answer, in any order
     * @return those that must not leave yet, because the answer may lack lower rows; they come again
     */
    List<Long> seen(OutboxRecords.Position asked, Collection<Long> ids, OutboxRecords.Claim claim) {
        if (ids.isEmpty() && !asked.looksBelow()) return List.of(); // the usual case for most lanes
        long searchedTo = asked.sweep().to();
        List<Long> early = claim.complete() || searchedTo == 0
                ? List.of()
                : ids.stream().filter(id -> id > searchedTo).toList();
        if (!early.isEmpty()) widen(range.after(), highest, claim.xmax()); // one search returns them in order
        if (!claim.complete() && searchedTo > 0 && !claim.rows().isEmpty()) searchAtOnce();
        var came = new HashSet<>(ids);
        early.forEach(came::remove);
        advance(asked, came, claim);
        return early;
    }

    private void advance(OutboxRecords.Position asked, Collection<Long> came, OutboxRecords.Claim claim) {
        for (var id : came) {
            missing.remove(id);
            again.remove(id);
            postponed.remove(id);
        }
        if (claim.complete()) forgetWhatNeverCame(asked, claim.xmin());
        var above = new TreeSet<Long>();
        for (var id : came) if (id > highest) above.add(id);
        for (long id : above) {
            miss(highest, id, claim.xmax());
            highest = id;
        }
    }

    /** Returns the id up to which the cursor asks for no row any more. Call it between two batches. */
    long floor() {
        long floor = range.to() > 0 ? range.after() : highest;
        if (!missing.isEmpty()) floor = Math.min(floor, missing.firstKey() - 1);
        if (!postponed.isEmpty()) floor = Math.min(floor, postponed.firstKey() - 1);
        return again.isEmpty() ? floor : Math.min(floor, again.first() - 1);
    }

    /** Starts above the floor that an earlier owner has stored. Call it before the first {@link #position}. */
    void startAbove(long floor) {
        highest = floor;
    }

    boolean hasMoved() {
        return highest > 0;
    }

    /** Returns a request for all rows up to the position, and for no new ones. */
    OutboxRecords.Position allBelow() {
        return new OutboxRecords.Position(lane, epoch, NOTHING_NEW, List.of(), new OutboxRecords.Sweep(0, highest));
    }

    /** Returns whether the cursor will never ask for this row. */
    boolean hasPassed(long id) {
        return id <= highest
                && !isInRange(id)
                && !missing.containsKey(id)
                && !again.contains(id)
                && !postponed.containsKey(id);
    }

    private boolean isInRange(long id) {
        return id > range.after() && id <= range.to();
    }

    /** Continues at the lowest id. */
    void beginAgain() {
        highest = 0;
        missing.clear();
        again.clear();
        postponed.clear();
        range = OutboxRecords.Sweep.NONE;
    }

    /** Asks again for a claimed row that was not published, before all rows after it. */
    void again(long id) {
        if (!isInRange(id)) again.add(id);
    }

    /** Returns the postponed rows by their ids, for the caller to change. */
    SortedMap<Long, Postponed> postponed() {
        return postponed;
    }

    private void forgetWhatNeverCame(OutboxRecords.Position asked, long xmin) {
        for (var id : asked.ids()) {
            again.remove(id); // it is gone or held; a held row comes when it is due
            var missedAt = missing.get(id);
            if (missedAt != null && missedAt <= xmin) missing.remove(id);
        }
        if (asked.sweep().to() == 0 || !asked.sweep().equals(range)) return;
        if (rangeXmax <= xmin) range = OutboxRecords.Sweep.NONE;
        else sweepEvery = Math.min(2 * sweepEvery, SWEEP_LATE_NANOS);
    }

    private void miss(long below, long id, long xmax) {
        long width = id - below - 1;
        if (width > MOST_LISTED) {
            widen(below, id - 1, xmax);
            return;
        }
        for (long each = below + 1; each < id; each++) missing.put(each, xmax);
        if (missing.size() > MOST_LISTED) {
            long latest =
                    missing.values().stream().mapToLong(Long::longValue).max().orElse(xmax);
            widen(missing.firstKey() - 1, missing.lastKey(), latest);
        }
    }

    private void widen(long after, long to, long xmax) {
        range = range.to() == 0
                ? new OutboxRecords.Sweep(after, to)
                : new OutboxRecords.Sweep(Math.min(range.after(), after), Math.max(range.to(), to));
        missing.keySet().removeIf(this::isInRange);
        again.removeIf(this::isInRange);
        rangeXmax = Math.max(rangeXmax, xmax);
        lastSweep = 0;
        sweepEvery = SWEEP_SOON_NANOS;
    }

    /**
     * Returns the ids of an answer by lane, without held rows. A held row comes when it is due, so it says nothing
     * about the position.
     */
    static Map<Integer, List<Long>> idsByLane(List<OutboxRecord> rows) {
        var ids = new TreeMap<Integer, List<Long>>();
        for (var row : rows)
            if (!row.held())
                ids.computeIfAbsent(row.lane(), none -> new ArrayList<>()).add(row.id());
        return ids;
    }
}
