package dev.tidings.testkit.contract.store;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.Append;
import dev.tidings.internal.store.EventLog.Appended;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.EventLog.Page;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Steps that append and read events, identified by their data. */
final class EventSteps {

    static final StreamId ORDER = StreamId.of("order", "4711");
    static final String PLACED = "order.placed";
    static final String CONFIRMED = "order.confirmed";

    private final StoreFixture fixture;

    EventSteps(StoreFixture fixture) {
        this.fixture = fixture;
    }

    private EventLog log() {
        return fixture.store().events();
    }

    static EventContent event(String type, String data) {
        return new EventContent(
                UUID.randomUUID().toString(),
                "urn:test:orders",
                type,
                "urn:tidings:schema:" + type + ":1.0.0",
                Instant.parse("2026-12-23T01:02:03.000004Z"),
                "story",
                null,
                data);
    }

    static List<String> data(List<EventRecord> events) {
        return events.stream().map(event -> event.content().data()).toList();
    }

    Connection begin() throws SQLException {
        return StoreSteps.begin(fixture);
    }

    Appended append(Connection open, StreamId stream, ExpectedVersion expected, String... data) throws SQLException {
        return appendOnce(null, open, stream, expected, data);
    }

    Appended appendOnce(@Nullable String id, Connection open, StreamId stream, ExpectedVersion expected, String... data)
            throws SQLException {
        var events = Stream.of(data).map(each -> event(PLACED, each)).toList();
        return log().append(open, new Append(id, stream, expected, events));
    }

    Appended append(StreamId stream, ExpectedVersion expected, String... data) throws SQLException {
        return appendOnce(null, stream, expected, data);
    }

    Appended appendOnce(@Nullable String id, StreamId stream, ExpectedVersion expected, String... data)
            throws SQLException {
        try (var open = begin()) {
            var appended = appendOnce(id, open, stream, expected, data);
            open.commit();
            return appended;
        }
    }

    void append(StreamId stream, List<EventContent> events) throws SQLException {
        try (var open = begin()) {
            log().append(open, new Append(null, stream, ExpectedVersion.any(), events));
            open.commit();
        }
    }

    List<EventRecord> read(StreamId stream, long after, int limit) {
        return log().read(stream, after, limit);
    }

    /** Returns the data of the first 100 events. */
    List<String> read(StreamId stream) {
        return data(read(stream, 0, 100));
    }

    List<String> read(Connection open, StreamId stream) throws SQLException {
        return data(log().read(open, stream, 0, 100));
    }

    /** Returns the next 100 events of type {@link #PLACED}. */
    Page next(long after) {
        return next(after, Set.of(PLACED), 100);
    }

    Page next(long after, Set<String> types, int limit) {
        return log().next(after, types, limit);
    }

    /** Reads all events of these types, page by page. */
    List<EventRecord> all(Set<String> types, int limit) {
        var all = new ArrayList<EventRecord>();
        var page = next(0, types, limit);
        while (!page.events().isEmpty()) {
            all.addAll(page.events());
            page = next(page.upTo(), types, limit);
        }
        return all;
    }
}
