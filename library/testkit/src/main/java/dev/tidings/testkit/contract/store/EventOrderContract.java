package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.EventSteps.CONFIRMED;
import static dev.tidings.testkit.contract.store.EventSteps.ORDER;
import static dev.tidings.testkit.contract.store.EventSteps.PLACED;
import static dev.tidings.testkit.contract.store.EventSteps.data;
import static dev.tidings.testkit.contract.store.EventSteps.event;
import static dev.tidings.testkit.contract.store.StoreSteps.assertWaits;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog.EventRecord;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** Rules for a reader of all streams: it sees each committed event once, in the order of its stream. */
interface EventOrderContract {

    StreamId OTHER_ORDER = StreamId.of("order", "4712");
    ExpectedVersion ANY = ExpectedVersion.any();

    StoreFixture fixture();

    private EventSteps events() {
        return new EventSteps(fixture());
    }

    @Test
    default void a_reader_sees_the_very_first_event() throws SQLException {
        var empty = events().next(0);
        events().append(ORDER, ANY, "1");

        assertThat(empty.events()).isEmpty();
        assertThat(data(events().next(empty.upTo()).events())).containsExactly("1");
    }

    @Test
    default void a_page_shows_events_as_their_stream_does() throws SQLException {
        events().append(ORDER, ANY, "1", "2");

        assertThat(events().next(0).events()).isEqualTo(events().read(ORDER, 0, 10));
    }

    @Test
    default void an_append_that_waits_gets_later_positions() throws Exception {
        try (var open = events().begin()) {
            events().append(open, ORDER, ANY, "1");
            var waiting = meanwhile(() -> events().append(ORDER, ANY, "3"));
            assertWaits(waiting);
            events().append(open, ORDER, ANY, "2");
            open.commit();
            waiting.get();
        }
        assertThat(data(events().next(0).events())).containsExactly("1", "2", "3");
    }

    @Test
    default void a_transaction_without_events_does_not_delay_readers() throws SQLException {
        events().append(ORDER, ANY, "1");
        try (var publishing = events().begin();
                var refused = events().begin()) {
            StoreSteps.add(fixture(), publishing, "ada", "a message");
            events().append(refused, ORDER, ExpectedVersion.noStream(), "lost");
            events().append(OTHER_ORDER, ANY, "2");

            assertThat(data(events().next(0).events())).containsExactly("1", "2");
        }
    }

    @Test
    default void a_reader_stops_before_an_open_transactions_first_event() throws SQLException {
        try (var open = events().begin()) {
            events().append(open, ORDER, ANY, "1");
            events().append(OTHER_ORDER, ANY, "2");
            events().append(open, ORDER, ANY, "3");

            var page = events().next(0);
            assertThat(page.events()).isEmpty();
            open.commit();
            assertThat(data(events().next(page.upTo()).events())).containsExactly("1", "2", "3");
        }
    }

    @Test
    default void a_reader_goes_on_to_the_next_open_append() throws SQLException {
        try (var first = events().begin();
                var second = events().begin()) {
            events().append(first, ORDER, ANY, "1");
            events().append(OTHER_ORDER, ANY, "2");
            events().append(second, StreamId.of("order", "slow"), ANY, "3");
            events().append(OTHER_ORDER, ANY, "4");

            first.commit();
            var page = events().next(0);
            assertThat(data(page.events())).containsExactly("1", "2");
            second.commit();
            assertThat(data(events().next(page.upTo()).events())).containsExactly("3", "4");
        }
    }

    @Test
    default void an_empty_page_does_not_pass_an_open_append() throws SQLException {
        try (var open = events().begin()) {
            events().append(open, ORDER, ANY, "1");
            events().append(OTHER_ORDER, ANY, "2");

            var page = events().next(0, Set.of(CONFIRMED), 10);
            open.commit();

            assertThat(data(events().next(page.upTo()).events())).containsExactly("1", "2");
        }
    }

    @Test
    default void a_savepoint_does_not_hide_an_earlier_append() throws SQLException {
        try (var open = events().begin()) {
            events().append(open, ORDER, ANY, "1");
            var savepoint = open.setSavepoint();
            events().append(open, ORDER, ANY, "gone");
            open.rollback(savepoint);
            events().append(OTHER_ORDER, ANY, "2");

            assertThat(events().next(0).events()).isEmpty();
            open.commit();
        }
        assertThat(data(events().next(0).events())).containsExactly("1", "2");
    }

    /** A projection of rare events does not scan the others again. */
    @Test
    default void a_page_without_wanted_events_ends_at_the_newest() throws SQLException {
        events().append(ORDER, ANY, "1", "2", "3");

        var page = events().next(0, Set.of(CONFIRMED), 2);

        assertThat(page.events()).isEmpty();
        assertThat(events().next(page.upTo()).events()).isEmpty();
    }

    @Test
    default void a_reader_never_goes_back() throws SQLException {
        events().append(ORDER, ANY, "1");
        long newest = events().next(0).upTo();
        try (var open = events().begin()) {
            events().append(open, ORDER, ANY, "2");

            assertThat(events().next(newest).upTo()).isEqualTo(newest);
            assertThat(events().next(newest + 1_000).upTo()).isEqualTo(newest + 1_000);
        }
    }

    @Test
    default void pages_of_any_size_show_all_types_in_order() throws SQLException {
        var wanted = new ArrayList<String>();
        for (int i = 0; i < 12; i++) {
            var type = List.of(PLACED, CONFIRMED, "order.archived").get(i * i % 5 % 3);
            events().append(StreamId.of("order", i % 2), List.of(event(type, "" + i)));
            if (!type.equals("order.archived")) wanted.add("" + i);
        }

        for (int limit = 1; limit <= 12; limit++)
            assertThat(data(events().all(Set.of(PLACED, CONFIRMED), limit)))
                    .as("in pages of %d", limit)
                    .isEqualTo(wanted);
    }

    @Test
    default void an_append_during_a_read_is_not_missed() throws Exception {
        long after = 0;
        for (int i = 0; i < 20; i++) {
            long from = after;
            var look = meanwhile(() -> events().next(from));
            try (var open = events().begin()) {
                events().append(open, ORDER, ANY, "slow " + i);
                events().append(OTHER_ORDER, ANY, "fast " + i);
                var seen = new ArrayList<>(data(look.get().events()));
                open.commit();

                var rest = events().next(look.get().upTo());
                seen.addAll(data(rest.events()));
                assertThat(seen).containsExactly("slow " + i, "fast " + i);
                after = rest.upTo();
            }
        }
    }

    @Test
    default void a_reader_beside_many_writers_misses_nothing() throws Exception {
        int writers = 6;
        var seen = new ArrayList<EventRecord>();
        try (var threads = Executors.newCachedThreadPool()) {
            var writing = new ArrayList<Callable<List<String>>>();
            for (int writer = 0; writer < writers; writer++) {
                var name = "writer " + writer;
                writing.add(() -> write(name));
            }
            var ended = meanwhile(() -> threads.invokeAll(writing));
            long after = 0;
            for (boolean isLast = false; !isLast; ) {
                isLast = ended.isDone(); // and reads once more
                for (var page = events().next(after); page.upTo() > after; page = events().next(after)) {
                    seen.addAll(page.events());
                    after = page.upTo();
                }
            }
            var committed = new ArrayList<String>();
            for (var each : ended.get()) committed.addAll(each.get());
            assertThat(data(seen)).containsExactlyInAnyOrderElementsOf(committed);
        }
        var versions = new HashMap<StreamId, Long>();
        for (var event : seen) assertThat(event.version()).isEqualTo(versions.merge(event.stream(), 1L, Long::sum));
    }

    /** Returns the committed data. */
    private List<String> write(String writer) throws SQLException {
        var committed = new ArrayList<String>();
        for (int i = 0; i < 30; i++) {
            var data = writer + ", event " + i;
            try (var open = events().begin()) {
                events().append(open, StreamId.of("order", i % 4), ANY, data);
                if (i % 5 == 0) {
                    open.rollback();
                } else {
                    open.commit();
                    committed.add(data);
                }
            }
        }
        return committed;
    }
}
