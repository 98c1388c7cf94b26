package dev.tidings.testkit.contract.store;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.OutboxRecords.Claim;
import dev.tidings.internal.store.OutboxRecords.Limit;
import dev.tidings.internal.store.OutboxRecords.Position;
import dev.tidings.internal.store.OutboxRecords.Settled;
import dev.tidings.internal.store.OutboxRecords.Sweep;
import dev.tidings.spi.store.Store;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An owner of lanes. Unlike a relay, it keeps no cursors: each case passes its positions. */
public final class Claimant {

    static final Limit PLENTY = new Limit(1_000, 100_000_000);

    private final Store store;
    private final String owner;
    private final Map<Integer, Long> epochs;

    private Claimant(Store store, String owner, Map<Integer, Long> epochs) {
        this.store = store;
        this.owner = owner;
        this.epochs = epochs;
    }

    /** Takes all free lanes. */
    static Claimant of(StoreFixture fixture, String owner, Duration lease) throws SQLException {
        var store = fixture.store();
        return new Claimant(store, owner, new HashMap<>(store.outbox().lanes().take(owner, Lane.COUNT, lease)));
    }

    public static Claimant ofAllLanes(StoreFixture fixture) throws SQLException {
        return of(fixture, "relay", StoreSteps.LONG);
    }

    boolean hasAllLanes() {
        return epochs.size() == Lane.COUNT;
    }

    /** Releases the lane of this subject, but keeps using its old epoch. */
    void release(String subject) throws SQLException {
        store.outbox().lanes().release(owner, List.of(StoreSteps.lane(subject)));
    }

    long epoch(int lane) {
        return requireNonNull(epochs.get(lane), "not a lane of this owner");
    }

    Position position(String subject, long after, Long... ids) {
        return position(subject, after, Sweep.NONE, ids);
    }

    Position position(String subject, long after, Sweep sweep, Long... ids) {
        int lane = StoreSteps.lane(subject);
        return new Position(lane, epoch(lane), after, List.of(ids), sweep);
    }

    Claim claim(Position... positions) throws SQLException {
        return claim(PLENTY, positions);
    }

    Claim claim(Limit limit, Position... positions) throws SQLException {
        return records().claim(owner, List.of(positions), limit);
    }

    /** Returns the rows of all lanes that can be published now. */
    public List<OutboxRecord> all() throws SQLException {
        var positions = epochs.entrySet().stream()
                .map(lane -> new Position(lane.getKey(), lane.getValue(), 0, List.of(), Sweep.NONE))
                .toList();
        return records().claim(owner, positions, PLENTY).rows();
    }

    int remove(OutboxRecord... rows) throws SQLException {
        return records()
                .remove(
                        owner,
                        Stream.of(rows)
                                .map(row -> new Settled(row, epoch(row.lane())))
                                .toList());
    }

    void hold(OutboxRecord row, Duration delay, String reason) throws SQLException {
        hold(row, new OutboxRecord.Wait.For(delay), reason);
    }

    /** Holds rows that failed in the same batch. They are due at once. */
    void holdTogether(String reason, OutboxRecord... rows) throws SQLException {
        var now = new OutboxRecord.Wait.For(Duration.ZERO);
        records()
                .hold(
                        owner,
                        Stream.of(rows)
                                .map(row -> new OutboxRecord.Held(row.key(), now, reason))
                                .toList());
    }

    void holdBehind(OutboxRecord... rows) throws SQLException {
        for (var row : rows) hold(row, new OutboxRecord.Wait.Behind(), "behind");
    }

    void giveUp(OutboxRecord row) throws SQLException {
        hold(row, new OutboxRecord.Wait.ForAPerson(), "given up");
    }

    private void hold(OutboxRecord row, OutboxRecord.Wait wait, String reason) throws SQLException {
        records().hold(owner, List.of(new OutboxRecord.Held(row.key(), wait, reason)));
    }

    /** Frees the stranded rows of all subjects. */
    void freeStranded() throws SQLException {
        var place = OutboxRecords.Place.FIRST;
        do place = records().freeStranded(owner, place);
        while (!place.equals(OutboxRecords.Place.FIRST));
    }

    private OutboxRecords records() {
        return store.outbox().records();
    }
}
