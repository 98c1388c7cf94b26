package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.EventSteps.CONFIRMED;
import static dev.tidings.testkit.contract.store.EventSteps.ORDER;
import static dev.tidings.testkit.contract.store.EventSteps.PLACED;
import static dev.tidings.testkit.contract.store.EventSteps.event;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog.Appended;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.internal.store.EventLog.EventRecord;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rules for streams: each has its own events, and they come back unchanged. */
interface StreamsContract {

    StoreFixture fixture();

    private EventSteps events() {
        return new EventSteps(fixture());
    }

    private void assertApart(List<StreamId> streams) throws SQLException {
        for (var stream : streams)
            assertThat(events().append(stream, ExpectedVersion.noStream(), stream.toString()))
                    .isEqualTo(new Appended.Stored(1));
        for (var stream : streams) assertThat(events().read(stream)).containsExactly(stream.toString());
    }

    @Test
    default void streams_whose_names_join_to_one_text_stay_apart() throws SQLException {
        assertApart(List.of(
                StreamId.of("order", "-4711"),
                StreamId.of("order-", "4711"),
                StreamId.of("order", "x-4711"),
                StreamId.of("order-x", "4711")));
    }

    @Test
    default void ids_that_differ_in_case_or_blanks_stay_apart() throws SQLException {
        assertApart(List.of(
                StreamId.of("customer", "ada"),
                StreamId.of("customer", "Ada"),
                StreamId.of("customer", "ada "),
                StreamId.of("customer", " ada"),
                StreamId.of("customer", "\u00e4da"),
                StreamId.of("customer", "a\u0308da")));
    }

    @Test
    default void an_id_may_have_any_printable_text() throws SQLException {
        assertApart(List.of(
                StreamId.of("customer", "O'Brien \\ \"Ann\", {1} %_ $1 ?"),
                StreamId.of("customer", "null"),
                StreamId.of("customer", "\uD83D\uDE00/\u00e4"),
                StreamId.of("customer", "\uD83D\uDE01/\u00eb"),
                StreamId.of("customer", "\u20ac".repeat(255))));
    }

    /** A store may write one event and several events in different ways. */
    @Test
    default void data_comes_back_unchanged_alone_and_among_others() throws SQLException {
        var data = List.of(
                "{\"a\":\"b\\\\n\\\"\"}",
                "null",
                "NULL",
                "{}",
                "a,b",
                "'\\'",
                "\r\n\t",
                " ",
                "\uD83D\uDE00 \u00e4",
                "$1 ?");
        var alone = StreamId.of("order", "alone");
        for (var each : data) events().append(alone, ExpectedVersion.any(), each);
        events().append(ORDER, ExpectedVersion.any(), data.toArray(String[]::new));

        assertThat(events().read(alone)).isEqualTo(data);
        assertThat(events().read(ORDER)).isEqualTo(data);
    }

    /** The second and the third time are the same local time in Berlin. */
    @Test
    default void events_of_one_append_keep_their_own_content() throws SQLException {
        var contents = List.of(
                new EventContent(
                        "1", "urn:a", PLACED, "x:1.0.0", Instant.parse("1969-12-31T23:59:59.999999Z"), "a", null, "1"),
                new EventContent(
                        "2", "urn:b", CONFIRMED, "x:1.1.0", Instant.parse("2026-10-25T00:30:00Z"), "b", "cause", "2"),
                new EventContent(
                        "3", "urn:c", PLACED, "x:2.0.0", Instant.parse("2026-10-25T01:30:00Z"), "c", "null", "3"));
        events().append(ORDER, contents);

        assertThat(events().read(ORDER, 0, 10).stream().map(EventRecord::content))
                .containsExactlyElementsOf(contents);
    }

    @Test
    default void an_event_may_have_a_million_characters() throws SQLException {
        var data = "\u00e4".repeat(1 << 20);
        events().append(ORDER, List.of(event(PLACED, data)));

        assertThat(events().read(ORDER).getFirst().equals(data)).isTrue();
    }

    @Test
    default void a_thousand_events_keep_their_order_in_pages() throws SQLException {
        var data = IntStream.rangeClosed(1, 1_000).mapToObj(String::valueOf).toList();
        events().append(ORDER, ExpectedVersion.noStream(), data.toArray(String[]::new));

        var read = new ArrayList<EventRecord>();
        for (var page = events().read(ORDER, 0, 300);
                !page.isEmpty();
                page = events().read(ORDER, read.getLast().version(), 300)) read.addAll(page);

        assertThat(EventSteps.data(read)).isEqualTo(data);
        assertThat(read.getLast().version()).isEqualTo(1_000);
    }

    @Test
    default void reading_past_the_end_returns_nothing() throws SQLException {
        events().append(ORDER, ExpectedVersion.any(), "1", "2");

        assertThat(events().read(ORDER, 2, 10)).isEmpty();
        assertThat(events().read(ORDER, 1_000, 10)).isEmpty();
        assertThat(events().read(StreamId.of("order", "unknown"))).isEmpty();
    }
}
