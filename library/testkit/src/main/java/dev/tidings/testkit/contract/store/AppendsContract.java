package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.EventSteps.ORDER;
import static dev.tidings.testkit.contract.store.StoreSteps.assertWaits;
import static dev.tidings.testkit.contract.store.StoreSteps.eventually;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog.Appended;
import dev.tidings.spi.DatabaseOutage;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Rules for appends: they belong to their transaction, and appends to one stream take turns. */
interface AppendsContract {

    StreamId OTHER = StreamId.of("order", "4712");

    StoreFixture fixture();

    private EventSteps events() {
        return new EventSteps(fixture());
    }

    @Test
    default void a_conflict_leaves_the_transaction_usable() throws SQLException {
        events().append(ORDER, ExpectedVersion.any(), "1");
        try (var open = events().begin()) {
            events().append(open, OTHER, ExpectedVersion.any(), "before");
            assertThat(events().append(open, ORDER, ExpectedVersion.noStream(), "lost"))
                    .isEqualTo(new Appended.Conflict(1));
            events().append(open, OTHER, ExpectedVersion.exactly(1), "after");
            open.commit();
        }

        assertThat(events().read(ORDER)).containsExactly("1");
        assertThat(events().read(OTHER)).containsExactly("before", "after");
    }

    /** The losing transaction reads the stream and decides again. */
    @Test
    default void after_a_conflict_the_transaction_reads_the_winning_events() throws SQLException {
        try (var open = events().begin()) {
            assertThat(events().read(open, ORDER)).isEmpty();
            events().append(ORDER, ExpectedVersion.any(), "1");
            assertThat(events().append(open, ORDER, ExpectedVersion.noStream(), "lost"))
                    .isEqualTo(new Appended.Conflict(1));

            assertThat(events().read(open, ORDER)).containsExactly("1");
            assertThat(events().append(open, ORDER, ExpectedVersion.exactly(1), "2"))
                    .isEqualTo(new Appended.Stored(2));
            open.commit();
        }
        assertThat(events().read(ORDER)).containsExactly("1", "2");
    }

    @Test
    default void a_transaction_expects_its_own_events() throws SQLException {
        try (var open = events().begin()) {
            events().append(open, ORDER, ExpectedVersion.noStream(), "1", "2");

            assertThat(events().append(open, ORDER, ExpectedVersion.noStream(), "lost"))
                    .isEqualTo(new Appended.Conflict(2));
            assertThat(events().append(open, ORDER, ExpectedVersion.exactly(2), "3"))
                    .isEqualTo(new Appended.Stored(3));
            open.commit();
        }
        assertThat(events().read(ORDER)).containsExactly("1", "2", "3");
    }

    @Test
    default void an_append_waits_and_conflicts_if_the_first_commits() throws Exception {
        events().append(ORDER, ExpectedVersion.any(), "1");
        try (var open = events().begin()) {
            events().append(open, ORDER, ExpectedVersion.exactly(1), "2");
            var second = meanwhile(() -> events().append(ORDER, ExpectedVersion.exactly(1), "lost"));
            assertWaits(second);
            open.commit();

            assertThat(second.get()).isEqualTo(new Appended.Conflict(2));
        }
    }

    @Test
    default void an_append_succeeds_after_the_first_rolls_back() throws Exception {
        try (var open = events().begin()) {
            events().append(open, ORDER, ExpectedVersion.noStream(), "gone");
            var second = meanwhile(() -> events().append(ORDER, ExpectedVersion.noStream(), "1"));
            assertWaits(second);
            open.rollback();

            assertThat(second.get()).isEqualTo(new Appended.Stored(1));
        }
        assertThat(events().read(ORDER)).containsExactly("1");
    }

    @Test
    default void a_rollback_leaves_no_gap_in_the_versions() throws SQLException {
        events().append(ORDER, ExpectedVersion.any(), "1");
        try (var open = events().begin()) {
            events().append(open, ORDER, ExpectedVersion.any(), "gone", "gone, too");
            open.rollback();
        }

        assertThat(events().append(ORDER, ExpectedVersion.exactly(1), "2")).isEqualTo(new Appended.Stored(2));
        assertThat(events().read(ORDER)).containsExactly("1", "2");
    }

    @Test
    default void rolling_back_to_a_savepoint_removes_later_events() throws SQLException {
        try (var open = events().begin()) {
            events().append(open, ORDER, ExpectedVersion.any(), "1");
            var savepoint = open.setSavepoint();
            events().append(open, ORDER, ExpectedVersion.any(), "gone");
            open.rollback(savepoint);

            assertThat(events().append(open, ORDER, ExpectedVersion.exactly(1), "2"))
                    .isEqualTo(new Appended.Stored(2));
            open.commit();
        }
        assertThat(events().read(ORDER)).containsExactly("1", "2");
    }

    @Test
    default void a_deadlock_fails_only_one_transaction() throws Exception {
        try (var first = events().begin();
                var second = events().begin()) {
            events().append(first, ORDER, ExpectedVersion.any(), "first");
            events().append(second, OTHER, ExpectedVersion.any(), "second");
            var ofFirst = meanwhile(() -> events().append(first, OTHER, ExpectedVersion.any(), "first"));
            assertWaits(ofFirst);
            var ofSecond = meanwhile(() -> events().append(second, ORDER, ExpectedVersion.any(), "second"));
            eventually().until(() -> ofFirst.isCompletedExceptionally() || ofSecond.isCompletedExceptionally());

            boolean firstLost = ofFirst.isCompletedExceptionally();
            assertThat(DatabaseOutage.isConflict((firstLost ? ofFirst : ofSecond).exceptionNow()))
                    .isTrue();
            (firstLost ? first : second).rollback();
            assertThat((firstLost ? ofSecond : ofFirst).get()).isEqualTo(new Appended.Stored(1));
        }
    }
}
