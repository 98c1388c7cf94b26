package dev.tidings.postgres;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.spi.store.EventLog.Append;
import dev.tidings.spi.store.EventLog.EventContent;
import dev.tidings.spi.store.EventLog.StreamState;
import dev.tidings.spi.store.EventLog.TagQuery;
import dev.tidings.spi.store.ProjectionLog.Owner;
import dev.tidings.spi.store.ProjectionLog.Registration;
import dev.tidings.spi.store.ProjectionLog.Shard;
import dev.tidings.spi.store.Store;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;

/** The statements of the event store, by name. */
final class EventStatements {

    private static final StreamId KNOWN = StreamId.of("thing", "s7");
    private static final Shard MOVES = new Shard("moves", 0, 1);
    private static final Owner MOVERS = new Owner("me", Set.of("thing.moved"));
    private static final Duration LONG = Duration.ofMinutes(10);

    private final DataSource dataSource;
    private final Store store;
    private int number;

    EventStatements(DataSource dataSource, Store store) {
        this.dataSource = dataSource;
        this.store = store;
    }

    private interface Work {
        void in(Connection connection) throws SQLException;
    }

    private void transact(Work work) throws SQLException {
        try (var connection = dataSource.getConnection()) {
            connection.setAutoCommit(false);
            work.in(connection);
            connection.commit();
            connection.setAutoCommit(true);
        }
    }

    private EventContent event(String type, String... tags) {
        return new EventContent(
                "e" + ++number, "urn:test", type, "x:1.0.0", Instant.EPOCH, "story", null, "{}", List.of(tags));
    }

    private void append(Connection connection, StreamId stream, EventContent... events) throws SQLException {
        store.events().append(connection, new Append("a" + ++number, stream, ExpectedVersion.any(), List.of(events)));
    }

    void addTo(Map<String, PageCount.Work> all) {
        all.put("append an event to a stream", () -> transact(tx -> append(tx, KNOWN, event("thing.moved"))));
        all.put(
                "append events with tags to a new stream",
                () -> transact(tx -> append(
                        tx,
                        StreamId.of("thing", "n" + ++number),
                        event("thing.moved", "thing:a"),
                        event("thing.moved"))));
        all.put("read a stream", () -> store.events().read(KNOWN, 0, 100));
        all.put(
                "decide by tags",
                () -> transact(tx -> {
                    var query = new TagQuery(
                            Set.of("thing.moved"), List.of(List.of("thing:s7", "place:all"), List.of("thing:s8")));
                    store.events().readTagged(tx, query, 0, 100);
                }));
        all.put(
                "keep the state of a stream and read it",
                () -> transact(tx -> {
                    store.events().keep(tx, KNOWN, new StreamState(1, "shape", "{}"));
                    store.events().state(tx, KNOWN, "shape");
                }));
        all.put("look for events of a rare type", () -> {
            transact(tx -> append(tx, KNOWN, event("thing.lost")));
            store.events().next(0, Set.of("thing.lost"), 10);
        });
        all.put("run a projection", () -> {
            transact(tx -> store.projectionLog().define(tx, "moves", MOVERS.types()));
            store.projectionLog().register(new Registration("moves", "moves", 1, true, true, Map.of()));
            var lease = store.projectionLog().claim(MOVES, MOVERS, LONG);
            if (lease == null) return;
            var page = store.events().next(lease.position(), Set.of("thing.moved"), MOVES, 10);
            transact(tx -> {
                store.projectionLog().hold(tx, lease);
                store.projectionLog().advance(tx, MOVES, page.upTo());
            });
            store.projectionLog().parked(MOVES);
        });
        all.put("wait for a projection", () -> store.projectionLog().hasApplied("moves", KNOWN, 1));
        all.put("list projections", () -> store.projections().list());
    }
}
