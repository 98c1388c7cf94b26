package dev.tidings.postgres;

import static dev.tidings.fixtures.store.StoreSteps.begin;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog.Append;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.postgres.fixtures.SharedSchema;
import dev.tidings.postgres.internal.inspection.EventInspection;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;

class EventInspectionTest {

    private static final StreamId CART = StreamId.of("cart", "9");
    private static final StreamId FIRST = StreamId.of("order", "1");
    private static final StreamId SECOND = StreamId.of("order", "2");

    @RegisterExtension
    static final SharedSchema shared = new SharedSchema();

    private EventInspection events;

    @BeforeEach
    void appendFourEvents() throws SQLException {
        events = StoreInspection.of(shared.get().dataSource(), shared.get().name())
                .events();
        commit(SECOND, FIRST, CART, FIRST);
    }

    @Test
    void streams_are_listed_by_type_in_pages() {
        assertThat(events.streams(null, null, 2))
                .containsExactly(new EventInspection.Stream(CART, 1), new EventInspection.Stream(FIRST, 2));
        assertThat(events.streams(null, FIRST, 2)).containsExactly(new EventInspection.Stream(SECOND, 1));
        assertThat(events.streams("cart", null, 2)).containsExactly(new EventInspection.Stream(CART, 1));
    }

    @Test
    void a_stream_is_read_after_a_version() {
        assertThat(events.read(FIRST, 1, 10)).extracting(EventRecord::version).containsExactly(2L);
    }

    @Test
    void the_tail_stops_at_an_open_append() throws SQLException {
        long before = events.newest();
        try (var open = begin(shared.get())) {
            append(open, CART);
            commit(FIRST);
            assertThat(events.after(before, 10)).isEmpty();
            open.commit();
        }

        assertThat(events.after(before, 10)).extracting(EventRecord::stream).containsExactly(CART, FIRST);
    }

    @Test
    void an_open_append_is_named_by_its_process() throws SQLException {
        assertThat(events.openAppend()).isNull();
        try (var open = begin(shared.get())) {
            append(open, CART);

            assertThat(events.openAppend())
                    .extracting(EventInspection.OpenAppend::process)
                    .isEqualTo(open.unwrap(PGConnection.class).getBackendPID());
        }
    }

    private static void commit(StreamId... streams) throws SQLException {
        try (var open = begin(shared.get())) {
            for (var stream : streams) append(open, stream);
            open.commit();
        }
    }

    private static void append(Connection open, StreamId stream) throws SQLException {
        var event = new EventContent("e-1", "urn:test", "thing.done", "urn:schema", Instant.EPOCH, "c-1", null, "{}");
        shared.get().store().events().append(open, new Append(null, stream, ExpectedVersion.any(), List.of(event)));
    }
}
