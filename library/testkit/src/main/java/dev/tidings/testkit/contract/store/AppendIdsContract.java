package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.EventSteps.ORDER;
import static dev.tidings.testkit.contract.store.StoreSteps.assertWaits;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog.Appended;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Rules for append ids: a repeated append takes effect once per stream. */
interface AppendIdsContract {

    StoreFixture fixture();

    private EventSteps events() {
        return new EventSteps(fixture());
    }

    @Test
    default void a_repeated_append_leaves_the_version_alone() throws SQLException {
        events().appendOnce("request-1", ORDER, ExpectedVersion.any(), "1");
        events().appendOnce("request-1", ORDER, ExpectedVersion.any(), "1", "and more");

        assertThat(events().append(ORDER, ExpectedVersion.exactly(1), "2")).isEqualTo(new Appended.Stored(2));
        assertThat(events().read(ORDER)).containsExactly("1", "2");
    }

    @Test
    default void an_append_may_repeat_in_its_own_transaction() throws SQLException {
        try (var open = events().begin()) {
            events().appendOnce("request-1", open, ORDER, ExpectedVersion.noStream(), "1");

            assertThat(events().appendOnce("request-1", open, ORDER, ExpectedVersion.noStream(), "1"))
                    .isEqualTo(new Appended.Stored(1));
            open.commit();
        }
        assertThat(events().read(ORDER)).containsExactly("1");
    }

    @Test
    default void a_repeated_append_waits_for_the_first_ones_answer() throws Exception {
        try (var open = events().begin()) {
            events().appendOnce("request-1", open, ORDER, ExpectedVersion.noStream(), "1");
            var again = meanwhile(() -> events().appendOnce("request-1", ORDER, ExpectedVersion.noStream(), "1"));
            var anyhow = meanwhile(() -> events().appendOnce("request-1", ORDER, ExpectedVersion.any(), "1"));
            assertWaits(again);
            assertWaits(anyhow);
            open.commit();

            assertThat(again.get()).isEqualTo(new Appended.Stored(1));
            assertThat(anyhow.get()).isEqualTo(new Appended.Stored(1));
        }
        assertThat(events().read(ORDER)).containsExactly("1");
    }

    @Test
    default void a_rollback_frees_the_append_id() throws SQLException {
        try (var open = events().begin()) {
            var savepoint = open.setSavepoint();
            events().appendOnce("request-1", open, ORDER, ExpectedVersion.any(), "gone");
            open.rollback(savepoint);
            events().appendOnce("request-1", open, ORDER, ExpectedVersion.any(), "gone, too");
            open.rollback();
        }

        events().appendOnce("request-1", ORDER, ExpectedVersion.any(), "1");

        assertThat(events().read(ORDER)).containsExactly("1");
    }

    @Test
    default void a_conflict_leaves_the_append_id_free() throws SQLException {
        events().append(ORDER, ExpectedVersion.any(), "1");
        assertThat(events().appendOnce("request-1", ORDER, ExpectedVersion.noStream(), "2"))
                .isEqualTo(new Appended.Conflict(1));

        assertThat(events().appendOnce("request-1", ORDER, ExpectedVersion.exactly(1), "2"))
                .isEqualTo(new Appended.Stored(2));
        assertThat(events().read(ORDER)).containsExactly("1", "2");
    }

    @Test
    default void append_ids_are_compared_exactly_within_a_stream() throws SQLException {
        for (var id : new String[] {"request-1", "Request-1", "request-1 ", "'\\", "\u20ac".repeat(255)})
            events().appendOnce(id, ORDER, ExpectedVersion.any(), id);
        assertThat(events().read(ORDER)).hasSize(5);

        // Joined with the stream's id, both append ids give the same text.
        var longer = StreamId.of("order", "4711-x");
        events().appendOnce("-x-1", ORDER, ExpectedVersion.any(), "of the short one");
        events().appendOnce("-1", longer, ExpectedVersion.any(), "of the long one");
        assertThat(events().read(longer)).containsExactly("of the long one");
    }
}
