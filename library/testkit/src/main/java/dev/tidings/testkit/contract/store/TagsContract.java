package dev.tidings.testkit.contract.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.Append;
import dev.tidings.internal.store.EventLog.Appended;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.EventLog.StreamState;
import dev.tidings.internal.store.EventLog.TagQuery;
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
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rules for tags: they find events in all streams, and a decision based on them stays valid until its commit. */
interface TagsContract {

    StreamId HISTORY = StreamId.of("course", "history");
    Set<String> ENROLLED = Set.of("course.enrolled");

    StoreFixture fixture();

    private EventLog events() {
        return fixture().store().events();
    }

    private static EventContent event(String data, String... tags) {
        return new EventContent(
                UUID.randomUUID().toString(),
                "urn:test:school",
                "course.enrolled",
                "urn:tidings:schema:course.enrolled:1.0.0",
                Instant.parse("2026-12-23T01:02:03Z"),
                "story",
                null,
                data,
                List.of(tags));
    }

    interface Work<R extends @Nullable Object> {
        R in(Connection connection) throws SQLException;
    }

    private <R extends @Nullable Object> R commit(Work<R> work) throws SQLException {
        try (var connection = fixture().dataSource().getConnection()) {
            connection.setAutoCommit(false);
            var result = work.in(connection);
            connection.commit();
            return result;
        }
    }

    private Appended append(Connection connection, @Nullable String id, StreamId stream, EventContent... events)
            throws SQLException {
        return events().append(connection, new Append(id, stream, ExpectedVersion.any(), List.of(events)));
    }

    private void append(StreamId stream, EventContent... events) throws SQLException {
        commit(connection -> append(connection, null, stream, events));
    }

    private List<String> found(String... all) throws SQLException {
        return found(100, List.of(List.of(all)));
    }

    private List<String> found(int limit, List<List<String>> anyOf) throws SQLException {
        return commit(connection -> data(events().readTagged(connection, new TagQuery(ENROLLED, anyOf), 0, limit)));
    }

    private static List<String> data(List<EventRecord> events) {
        return events.stream().map(event -> event.content().data()).toList();
    }

    @Test
    default void an_event_is_found_by_all_its_tags() throws SQLException {
        append(HISTORY, event("1", "course:history", "student:ada"), event("2", "course:history", "student:zoe"));
        append(StreamId.of("course", "latin"), event("3", "course:latin", "student:ada"), event("4"));

        assertThat(found("student:ada")).containsExactly("1", "3");
        assertThat(found("student:ada", "course:latin")).containsExactly("3");
        assertThat(found("course:latin", "student:zoe")).isEmpty();
    }

    @Test
    default void a_boundary_has_the_events_of_each_part() throws SQLException {
        append(HISTORY, event("1", "course:history", "student:ada"), event("2", "course:history", "student:zoe"));
        append(StreamId.of("course", "latin"), event("3", "course:latin", "student:ada"));

        var parts = List.of(List.of("course:history"), List.of("student:ada"));
        assertThat(found(100, parts)).containsExactly("1", "2", "3");
        assertThat(found(2, parts)).containsExactly("1", "2");
    }

    @Test
    default void other_types_are_left_out_of_a_boundary() throws SQLException {
        append(HISTORY, event("1", "course:history"));

        var closed = new TagQuery(Set.of("course.closed"), List.of(List.of("course:history")));
        List<EventRecord> found = commit(connection -> events().readTagged(connection, closed, 0, 100));

        assertThat(found).isEmpty();
    }

    @Test
    default void a_repeated_append_has_its_tags_once() throws SQLException {
        for (int i = 0; i < 2; i++)
            commit(connection -> append(connection, "request-1", HISTORY, event("1", "course:history")));

        assertThat(found("course:history")).containsExactly("1");
    }

    @Test
    default void a_rolled_back_event_has_no_tags() throws SQLException {
        try (var connection = fixture().dataSource().getConnection()) {
            connection.setAutoCommit(false);
            append(connection, null, HISTORY, event("1", "course:history"));
            assertThat(data(events().readTagged(
                                    connection, new TagQuery(ENROLLED, List.of(List.of("course:history"))), 0, 100)))
                    .as("seen by its own transaction")
                    .containsExactly("1");
            connection.rollback();
        }
        assertThat(found("course:history")).isEmpty();
    }

    /** Each caller enrols a student if the course has fewer than three. */
    @Test
    default void parallel_decisions_never_overbook_a_course() throws Exception {
        Callable<Boolean> enrol = () -> commit(connection -> {
            var query = new TagQuery(ENROLLED, List.of(List.of("course:history")));
            if (events().readTagged(connection, query, 0, 100).size() >= 3) return false;
            append(connection, null, StreamId.of("student", UUID.randomUUID()), event("x", "course:history"));
            return true;
        });

        var results = new ArrayList<Boolean>();
        try (var callers = Executors.newFixedThreadPool(8)) {
            for (var each : callers.invokeAll(Collections.nCopies(20, enrol))) results.add(each.get());
        }

        assertThat(results).filteredOn(Boolean::booleanValue).hasSize(3);
        assertThat(found("course:history")).hasSize(3);
    }

    @Test
    default void a_decision_waits_for_appends_with_its_tags() throws Exception {
        try (var open = fixture().dataSource().getConnection();
                var other = Executors.newSingleThreadExecutor()) {
            open.setAutoCommit(false);
            append(open, null, HISTORY, event("1", "course:history"));
            var decision = other.submit(() -> found("course:history"));
            assertThat(found("course:latin")).as("another course does not wait").isEmpty();
            open.commit();

            assertThat(decision.get()).containsExactly("1");
        }
    }

    @Test
    default void a_locked_stream_takes_no_other_append() throws Exception {
        append(HISTORY, event("1"));
        try (var other = Executors.newSingleThreadExecutor()) {
            var second = commit(connection -> {
                events().lock(connection, HISTORY);
                var waits = other.submit(() -> commit(waiting -> append(waiting, null, HISTORY, event("3"))));
                append(connection, null, HISTORY, event("2"));
                return waits;
            });
            second.get();
        }
        assertThat(data(events().read(HISTORY, 0, 10))).containsExactly("1", "2", "3");
    }

    private @Nullable StreamState kept(String shape) throws SQLException {
        return commit(connection -> events().state(connection, HISTORY, shape));
    }

    @Test
    default void a_kept_state_returns_with_its_shape_only() throws SQLException {
        var state = new StreamState(7, "shape-1", "{\"seats\":3}");
        commit(connection -> {
            events().keep(connection, HISTORY, new StreamState(5, "shape-1", "{}"));
            events().keep(connection, HISTORY, state);
            return null;
        });

        assertThat(kept("shape-1")).isEqualTo(state);
        assertThat(kept("shape-2")).isNull();
    }

    /** Each shard may have stored data about the person. */
    @Test
    default void each_shard_gets_the_erasure_of_a_person() throws SQLException {
        var erased = Set.of("tidings.person-erased");
        commit(connection -> append(
                connection,
                null,
                StreamId.of("tidings-person", "ada"),
                new EventContent(
                        "1", "urn:test", "tidings.person-erased", "x:1.0.0", Instant.EPOCH, "story", null, "{}")));

        for (int number = 0; number < 3; number++)
            assertThat(events().next(0, erased, new Shard("all", number, 3), 100)
                            .events())
                    .hasSize(1);
    }

    @Test
    default void each_stream_belongs_to_one_shard() throws SQLException {
        for (int i = 0; i < 20; i++) append(StreamId.of("course", i), event("a" + i), event("b" + i));

        var seen = new ArrayList<String>();
        for (int number = 0; number < 3; number++) {
            var page = events().next(0, ENROLLED, new Shard("all", number, 3), 100);
            var streams = page.events().stream().map(EventRecord::stream).distinct();
            assertThat(page.events()).hasSize((int) streams.count() * 2);
            seen.addAll(data(page.events()));
        }
        assertThat(seen).hasSize(40).doesNotHaveDuplicates();
    }
}
