package dev.tidings.postgres;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog.Append;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.internal.store.EventLog.TagQuery;
import dev.tidings.internal.store.ProjectionLog.Registration;
import dev.tidings.postgres.fixtures.GrownTables;
import dev.tidings.postgres.fixtures.PageCount;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Store;
import java.sql.SQLException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** One stream of 30,000 tagged events, and the statements that must not read all of it. */
final class LongStream {

    /** The events of the stream take 500 pages, and its tags 400. */
    static final int FEW_PAGES = 150;

    private static final StreamId STREAM = StreamId.of("thing", "old");
    private static final Set<String> MOVED = Set.of("thing.moved");

    private static final String GROW = """
        insert into {schema}.event
               (position, stream_type, stream_id, version, id, source, type, dataschema, time, correlation_id, data)
        select nextval('{schema}.event_position'), s.type, s.id, s.version + i, 'g' || i, 'urn:test', 'thing.moved', 'x:1.0.0', now(), 'c', '{}'
          from {schema}.event_stream s, generate_series(1, 30000) i;
        update {schema}.event_stream set version = version + 30000;
        insert into {schema}.event_tag (tag, position, type)
        select tag, position, type from {schema}.event, unnest(array['thing:old', 'place:all']) tag
            on conflict do nothing;
        insert into {schema}.event_appended (stream_type, stream_id, id, version)
        select stream_type, stream_id, id, version from {schema}.event
            on conflict do nothing""";

    private final Transactions transactions;
    private final Store store;
    private int number;

    LongStream(DataSource pool, String schema) throws Exception {
        this.transactions = Transactions.jdbc(pool);
        this.store = PostgresStore.of(pool, schema);
        transactions.call(open -> {
            store.parts().projectionLog().define(open.get(), "moves", MOVED);
            return true;
        });
        store.parts().projectionLog().register(new Registration("moves", "moves", 1, true, false, Map.of()));
    }

    void grow(GrownTables tables) throws SQLException {
        tables.execute(GROW);
    }

    Map<String, PageCount.Work> statements() {
        var all = new LinkedHashMap<String, PageCount.Work>();
        all.put("append an event", () -> append(null, event()));
        all.put("append events with an id", () -> append("a" + ++number, event(), event()));
        all.put("append a tagged event", () -> append(null, event("thing:old")));
        all.put(
                "append tagged events with an id",
                () -> append("a" + ++number, event("thing:old", "place:all"), event("thing:old")));
        all.put("repeat a tagged append", () -> append("again", event("thing:old")));
        all.put("read ten events", () -> store.parts().events().read(STREAM, 0, 10));
        all.put("read ten events for a projection", () -> store.parts().events().next(0, MOVED, 10));
        all.put("read ten events of a boundary", () -> readTagged(List.of("thing:old")));
        all.put("read ten events with two tags", () -> readTagged(List.of("thing:old", "place:all")));
        all.put("wait for a projection", () -> store.parts().projectionLog().hasApplied("moves", STREAM, 20_000));
        return all;
    }

    private EventContent event(String... tags) {
        return new EventContent(
                "e" + ++number, "urn:test", "thing.moved", "x:1.0.0", Instant.EPOCH, "c", null, "{}", List.of(tags));
    }

    private void append(@Nullable String id, EventContent... events) throws Exception {
        var append = new Append(id, STREAM, ExpectedVersion.any(), List.of(events));
        transactions.call(open -> store.parts().events().append(open.get(), append));
    }

    private void readTagged(List<String> all) throws Exception {
        transactions.call(
                open -> store.parts().events().readTagged(open.get(), new TagQuery(MOVED, List.of(all)), 1_000, 10));
    }
}
