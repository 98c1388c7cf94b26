package dev.tidings.testkit.contract.store;

import static java.util.Objects.requireNonNull;

import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.ProjectionStatus;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.ProjectionLog.Lease;
import dev.tidings.internal.store.ProjectionLog.Owner;
import dev.tidings.internal.store.ProjectionLog.Parked;
import dev.tidings.internal.store.ProjectionLog.Registration;
import dev.tidings.internal.store.ProjectionLog.Shard;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One projection, as its owners and people see it. */
final class ProjectionSteps {

    static final Set<String> TYPES = Set.of("order.placed");

    private final StoreFixture fixture;
    private final String name;
    private final Shard shard;

    ProjectionSteps(StoreFixture fixture, String name) {
        this(fixture, name, name);
    }

    ProjectionSteps(StoreFixture fixture, String name, String family) {
        this.fixture = fixture;
        this.name = name;
        this.shard = new Shard(name, 0, 1);
        define(fixture, name, TYPES);
        log().register(new Registration(name, family, 1, name.equals(family), false, Map.of()));
    }

    static void define(StoreFixture fixture, String projection, Set<String> types) {
        try (var open = StoreSteps.begin(fixture)) {
            fixture.store().projectionLog().define(open, projection, types);
            open.commit();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    static Owner owner(String name) {
        return new Owner(name, TYPES);
    }

    private ProjectionLog log() {
        return fixture.store().projectionLog();
    }

    /** @return null while somebody else has it */
    @Nullable
    Lease tryToClaim(String owner, Duration lease) {
        return log().claim(shard, owner(owner), lease);
    }

    Lease claim(String owner, Duration lease) {
        return requireNonNull(tryToClaim(owner, lease), "somebody else has it");
    }

    boolean hold(Connection open, Lease lease) throws SQLException {
        return log().hold(open, lease) != null;
    }

    void advance(Connection open, long position) throws SQLException {
        log().advance(open, shard, position);
    }

    void park(Connection open, ParkedStream stream) throws SQLException {
        log().park(open, shard, stream, null);
    }

    void release(Connection open, StreamId stream) throws SQLException {
        log().release(open, shard, stream);
    }

    /** A change in a transaction that holds the projection. */
    interface Change {
        void in(Connection open) throws SQLException;
    }

    /** @return false if somebody else has taken the projection; nothing has changed then */
    boolean change(Lease lease, Change change) throws SQLException {
        try (var open = StoreSteps.begin(fixture)) {
            boolean held = hold(open, lease);
            if (held) change.in(open);
            open.commit();
            return held;
        }
    }

    boolean hasApplied(StreamId stream, long version) {
        return log().hasApplied(name, stream, version);
    }

    boolean retry(StreamId stream) {
        return fixture.store().projections().retry(name, stream);
    }

    List<ParkedStream> parked() {
        return log().parked(shard).stream().map(Parked::stream).toList();
    }

    ProjectionStatus progress() {
        return fixture.store().projections().list().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
