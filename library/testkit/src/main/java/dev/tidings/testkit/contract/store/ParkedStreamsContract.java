package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.EventSteps.ORDER;
import static dev.tidings.testkit.contract.store.StoreSteps.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.ProjectionStatus;
import dev.tidings.eventstore.StreamId;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Each projection has its own parked streams, and a person sees how it stands. */
interface ParkedStreamsContract {

    StoreFixture fixture();

    private ProjectionSteps projection(String name) {
        return new ProjectionSteps(fixture(), name);
    }

    private void park(ProjectionSteps projection, ParkedStream stream) throws SQLException {
        assertThat(projection.change(projection.claim("one", LONG), open -> projection.park(open, stream)))
                .isTrue();
    }

    private static ParkedStream parked(StreamId stream, String why) {
        return new ParkedStream(stream, 3, why, false);
    }

    @Test
    default void a_stream_is_parked_for_one_projection_alone() throws SQLException {
        var orders = projection("orders");
        var mails = projection("mails");
        park(orders, parked(ORDER, "no such customer"));
        park(mails, parked(ORDER, "no such address"));

        assertThat(orders.retry(ORDER)).isTrue();
        assertThat(mails.parked()).containsExactly(parked(ORDER, "no such address"));

        orders.change(orders.claim("one", LONG), open -> orders.release(open, ORDER));
        assertThat(orders.parked()).isEmpty();
        assertThat(mails.parked()).hasSize(1);
    }

    @Test
    default void parked_streams_are_told_apart_by_type_and_id() throws SQLException {
        var orders = projection("orders");
        park(orders, parked(StreamId.of("order", "-4711"), "one"));
        park(orders, parked(StreamId.of("order-", "4711"), "other"));

        assertThat(orders.retry(StreamId.of("order", "4711"))).isFalse();
        assertThat(orders.parked()).hasSize(2).noneMatch(ParkedStream::isRetryRequested);
    }

    /** It has failed again, and waits for the next request of a person. */
    @Test
    default void parking_again_replaces_the_reason_and_the_request() throws SQLException {
        var orders = projection("orders");
        park(orders, parked(ORDER, "no such customer"));
        orders.retry(ORDER);
        var again = new ParkedStream(ORDER, 4, "still no such customer", false);
        park(orders, again);

        assertThat(orders.parked()).containsExactly(again);
    }

    @Test
    default void a_stream_stays_parked_if_its_release_rolls_back() throws SQLException {
        var orders = projection("orders");
        park(orders, parked(ORDER, "no such customer"));
        try (var open = StoreSteps.begin(fixture())) {
            orders.hold(open, orders.claim("one", LONG));
            orders.release(open, ORDER);
            open.rollback();
        }

        assertThat(orders.parked()).hasSize(1);
    }

    /** The text of an exception may have all of them. */
    @Test
    default void a_reason_may_have_characters_that_nobody_can_store() throws SQLException {
        var orders = projection("orders");
        park(orders, parked(ORDER, "it's \\ \u0000 \uD800 wrong"));

        assertThat(orders.parked())
                .singleElement()
                .satisfies(each -> assertThat(each.why()).startsWith("it's \\ ").endsWith(" wrong"));
    }

    @Test
    default void a_person_need_not_wait_for_the_projection() throws SQLException {
        var orders = projection("orders");
        park(orders, parked(ORDER, "no such customer"));
        try (var open = StoreSteps.begin(fixture())) {
            orders.hold(open, orders.claim("one", LONG));
            orders.advance(open, 7);

            assertThat(orders.retry(ORDER)).isTrue();
            assertThat(orders.progress().parked()).hasSize(1);
        }
    }

    @Test
    default void projections_are_listed_by_name_with_the_newest_position() throws SQLException {
        new EventSteps(fixture()).append(ORDER, ExpectedVersion.any(), "1");
        long newest = new EventSteps(fixture()).next(0).upTo();
        var orders = projection("orders");
        orders.change(orders.claim("one", LONG), open -> orders.advance(open, newest));
        park(projection("mails"), parked(ORDER, "no such address"));

        assertThat(fixture().store().projections().list())
                .extracting(
                        ProjectionStatus::name,
                        ProjectionStatus::position,
                        progress -> progress.parked().size())
                .containsExactly(tuple("mails", 0L, 1), tuple("orders", newest, 0));
        assertThat(orders.progress().newest()).isEqualTo(newest);
    }

    @Test
    default void a_passed_event_counts_as_applied_unless_parked() throws SQLException {
        var orders = projection("orders");
        var events = new EventSteps(fixture());
        events.append(ORDER, ExpectedVersion.any(), "1", "2", "3", "4");
        long third = events.read(ORDER, 2, 1).getFirst().position();
        assertThat(orders.hasApplied(ORDER, 1)).isFalse();

        orders.change(orders.claim("one", LONG), open -> orders.advance(open, third));
        assertThat(orders.hasApplied(ORDER, 3)).isTrue();
        assertThat(orders.hasApplied(ORDER, 4)).isFalse();

        park(orders, parked(ORDER, "no such customer"));
        assertThat(orders.hasApplied(ORDER, 2)).isTrue();
        assertThat(orders.hasApplied(ORDER, 3)).isFalse();
    }
}
