package dev.tidings.testkit.contract.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.Append;
import dev.tidings.internal.store.EventLog.Appended;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.ProjectionLog.Shard;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rules for events: they keep the order of their stream, and a reader misses none. */
interface EventsContract {

    StreamId ORDER = StreamId.of("order", "4711");
    Set<String> TYPES = Set.of("order.placed");

    StoreFixture fixture();

    private EventLog events() {
        return fixture().store().events();
    }

    private static EventContent event(String text) {
        return new EventContent(
                UUID.randomUUID().toString(),
                "urn:test:orders",
                "order.placed",
                "urn:tidings:schema:order.placed:1.0.0",
                Instant.parse("2026-12-23T01:02:03.000004Z"),
                "story",
                null,
                text);
    }

    private Appended append(
            Connection connection, @Nullable String id, StreamId stream, ExpectedVersion expected, String... texts)
            throws SQLException {
        var contents = List.of(texts).stream().map(EventsContract::event).toList();
        return events().append(connection, new Append(id, stream, expected, contents));
    }

    private Appended append(StreamId stream, ExpectedVersion expected, String... texts) throws SQLException {
        return append(null, stream, expected, texts);
    }

    private Appended append(@Nullable String id, StreamId stream, ExpectedVersion expected, String... texts)
            throws SQLException {
        try (var connection = begin()) {
            var appended = append(connection, id, stream, expected, texts);
            connection.commit();
            return appended;
        }
    }

    private Connection begin() throws SQLException {
        var connection = fixture().dataSource().getConnection();
        connection.setAutoCommit(false);
        return connection;
    }

    private static List<String> texts(List<EventRecord> events) {
        return events.stream().map(event -> event.content().data()).toList();
    }

    @Test
    default void events_come_back_as_they_were_appended() throws SQLException {
        var placed = event("{\"a\":\"ä\"}");
        try (var connection = begin()) {
            events().append(connection, new Append(null, ORDER, ExpectedVersion.noStream(), List.of(placed)));
            connection.commit();
        }

        assertThat(events().read(ORDER, 0, 10)).singleElement().satisfies(event -> {
            assertThat(event.content()).isEqualTo(placed);
            assertThat(event.stream()).isEqualTo(ORDER);
            assertThat(event.version()).isEqualTo(1);
        });
    }

    @Test
    default void versions_count_the_events_of_a_stream() throws SQLException {
        assertThat(append(ORDER, ExpectedVersion.noStream(), "1", "2")).isEqualTo(new Appended.Stored(2));
        append(StreamId.of("order", "other"), ExpectedVersion.any(), "x");

        assertThat(append(ORDER, ExpectedVersion.exactly(2), "3")).isEqualTo(new Appended.Stored(3));

        assertThat(texts(events().read(ORDER, 0, 10))).containsExactly("1", "2", "3");
        assertThat(texts(events().read(ORDER, 1, 1))).containsExactly("2");
    }

    @Test
    default void an_unexpected_version_is_a_conflict() throws SQLException {
        assertThat(append(ORDER, ExpectedVersion.exists(), "1")).isEqualTo(new Appended.Conflict(0));
        assertThat(append(ORDER, ExpectedVersion.exactly(1), "1")).isEqualTo(new Appended.Conflict(0));
        append(ORDER, ExpectedVersion.any(), "1");

        assertThat(append(ORDER, ExpectedVersion.noStream(), "2")).isEqualTo(new Appended.Conflict(1));
        assertThat(append(ORDER, ExpectedVersion.exists(), "2")).isEqualTo(new Appended.Stored(2));
        assertThat(texts(events().read(ORDER, 0, 10))).containsExactly("1", "2");
    }

    @Test
    default void an_append_with_a_known_id_returns_its_answer() throws SQLException {
        append("request-1", ORDER, ExpectedVersion.noStream(), "1");
        append(ORDER, ExpectedVersion.any(), "2");

        assertThat(append("request-1", ORDER, ExpectedVersion.noStream(), "1")).isEqualTo(new Appended.Stored(1));
        assertThat(append("request-1", ORDER, ExpectedVersion.any(), "1")).isEqualTo(new Appended.Stored(1));
        assertThat(append("request-1", StreamId.of("order", "other"), ExpectedVersion.any(), "x"))
                .isEqualTo(new Appended.Stored(1));

        assertThat(texts(events().read(ORDER, 0, 10))).containsExactly("1", "2");
    }

    @Test
    default void concurrent_appends_respect_the_expected_version() throws Exception {
        assertThat(twentyTimes(() -> append(StreamId.of("order", "any"), ExpectedVersion.any(), "x")))
                .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(1, 20)
                        .<Appended>mapToObj(Appended.Stored::new)
                        .toList());
        assertThat(twentyTimes(() -> append(StreamId.of("order", "new"), ExpectedVersion.noStream(), "x")))
                .containsOnlyOnce(new Appended.Stored(1))
                .filteredOn(Appended.Conflict.class::isInstance)
                .hasSize(19);
    }

    private static List<Appended> twentyTimes(Callable<Appended> append) throws Exception {
        try (var callers = Executors.newFixedThreadPool(8)) {
            var results = new ArrayList<Appended>();
            for (var each : callers.invokeAll(Collections.nCopies(20, append))) results.add(each.get());
            return results;
        }
    }

    @Test
    default void a_transaction_reads_its_own_events_and_no_others() throws SQLException {
        try (var open = begin()) {
            append(open, null, ORDER, ExpectedVersion.any(), "1");

            assertThat(texts(events().read(open, ORDER, 0, 10))).containsExactly("1");
            assertThat(events().read(ORDER, 0, 10)).isEmpty();
            open.rollback();
        }
        assertThat(append(ORDER, ExpectedVersion.noStream(), "2")).isEqualTo(new Appended.Stored(1));
    }

    @Test
    default void a_reader_stops_before_events_that_may_come() throws SQLException {
        append(ORDER, ExpectedVersion.any(), "1", "2");
        try (var open = begin()) {
            append(open, null, StreamId.of("order", "slow"), ExpectedVersion.any(), "3");
            append(StreamId.of("order", "fast"), ExpectedVersion.any(), "4");

            var before = events().next(0, TYPES, 10);
            assertThat(texts(before.events())).containsExactly("1", "2");

            open.commit();
            assertThat(texts(events().next(before.upTo(), TYPES, 10).events())).containsExactly("3", "4");
        }
    }

    @Test
    default void a_rolled_back_append_does_not_delay_readers() throws SQLException {
        try (var open = begin()) {
            append(open, null, ORDER, ExpectedVersion.any(), "1");
            append(StreamId.of("order", "fast"), ExpectedVersion.any(), "2");
            open.rollback();
        }

        var page = events().next(0, TYPES, 10);

        assertThat(texts(page.events())).containsExactly("2");
        assertThat(events().next(page.upTo(), TYPES, 10)).isEqualTo(new EventLog.Page(List.of(), page.upTo()));
    }

    /** Rolling back to a savepoint releases the locks taken after it. */
    @Test
    default void an_append_after_a_savepoint_rollback_is_not_missed() throws SQLException {
        try (var open = begin()) {
            var savepoint = open.setSavepoint();
            append(open, null, ORDER, ExpectedVersion.any(), "gone");
            open.rollback(savepoint);
            append(open, null, ORDER, ExpectedVersion.any(), "1");
            append(StreamId.of("order", "fast"), ExpectedVersion.any(), "2");

            assertThat(events().next(0, TYPES, 10).events()).isEmpty();
            open.commit();
        }
        assertThat(texts(events().next(0, TYPES, 10).events())).containsExactly("1", "2");
    }

    @Test
    default void a_page_has_wanted_types_up_to_its_limit() throws SQLException {
        append(ORDER, ExpectedVersion.any(), "1", "2", "3");

        assertThat(events().next(0, Set.of("order.confirmed"), 10).events()).isEmpty();
        var page = events().next(0, Set.of("order.confirmed", "order.placed"), 2);
        assertThat(texts(page.events())).containsExactly("1", "2");
        assertThat(texts(events().next(page.upTo(), TYPES, 2).events())).containsExactly("3");
    }

    @Test
    default void a_peek_names_the_next_event() throws SQLException {
        append(ORDER, ExpectedVersion.any(), "1", "2");
        var all = new Shard("orders", 0, 1);

        for (long after = 0, pages = 0; pages < 3; pages++) {
            var page = events().next(after, TYPES, all, 1);
            assertThat(events().peek(after, TYPES, all))
                    .usingRecursiveComparison()
                    .ignoringFields("events.content.data")
                    .isEqualTo(page);
            after = page.upTo();
        }
    }
}
