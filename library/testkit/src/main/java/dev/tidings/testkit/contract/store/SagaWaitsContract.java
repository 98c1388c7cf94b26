package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.LONG;
import static dev.tidings.testkit.contract.store.StoreSteps.assertWaits;
import static dev.tidings.testkit.contract.store.StoreSteps.begin;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static dev.tidings.testkit.contract.store.StoreSteps.transact;
import static dev.tidings.testkit.contract.store.WaitSteps.APPROVED;
import static dev.tidings.testkit.contract.store.WaitSteps.MATCH;
import static dev.tidings.testkit.contract.store.WaitSteps.REVIEW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tidings.internal.store.SagaStore.Entry;
import dev.tidings.internal.store.SagaWaits.Declared;
import dev.tidings.internal.store.SagaWaits.Waiter;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas.SagaTransition;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules for opening and closing the waits of sagas. A store without waits skips these cases. */
interface SagaWaitsContract {

    StoreFixture fixture();

    @Test
    default void an_event_sees_a_wait_that_is_being_opened() throws Exception {
        var waits = new WaitSteps(fixture());
        try (var opening = begin(fixture())) {
            var saga = waits.saga(opening);
            waits.port().open(opening, saga, REVIEW, "key", null);
            var keeping = meanwhile(() -> waits.keep(MATCH, WaitSteps.event("one"), LONG));
            assertWaits(keeping);

            opening.commit();

            assertThat(keeping.get()).containsExactly(new Waiter(saga, 1, "correlation", true));
        }
    }

    @Test
    default void a_wait_sees_an_event_that_is_being_kept() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.saga();
        try (var keeping = begin(fixture())) {
            waits.port().keep(keeping, MATCH, WaitSteps.event("one"), LONG);
            var opening = meanwhile(() -> waits.open(saga, REVIEW, "key"));
            assertWaits(opening);

            keeping.commit();

            assertThat(opening.get()).isTrue();
        }
    }

    @Test
    default void sagas_open_waits_with_one_key_side_by_side() throws Exception {
        var waits = new WaitSteps(fixture());
        try (var first = begin(fixture())) {
            waits.port().open(first, waits.saga(first), REVIEW, "key", null);

            var second = waits.waiting();

            assertThat(waits.waiters()).extracting(Waiter::saga).containsExactly(second);
            first.rollback();
        }
    }

    @Test
    default void a_wait_for_a_time_has_no_events() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.saga();
        waits.keep("one");

        assertThat(waits.open(saga, new Declared("order", 1, "review", List.of()), null))
                .isFalse();
        waits.close(saga, 0);

        assertThat(waits.waiters()).isEmpty();
        assertThat(waits.log(saga)).isEmpty();
    }

    @Test
    default void a_transaction_sees_its_own_waits_and_events() throws Exception {
        var waits = new WaitSteps(fixture());
        var port = waits.port();
        var saga = transact(fixture(), connection -> {
            var id = waits.saga(connection);
            port.keep(connection, MATCH, WaitSteps.event("one"), LONG);
            assertThat(port.open(connection, id, REVIEW, "key", null)).isTrue();
            port.close(connection, id, "review", 0);
            assertThat(port.waiters(connection, MATCH, null, 10))
                    .extracting(Waiter::isOpen)
                    .containsExactly(false);
            return id;
        });

        assertThat(waits.log(saga)).hasSize(1);
    }

    @Test
    default void a_rollback_leaves_waits_and_events_as_they_were() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.waiting();
        try (var connection = begin(fixture())) {
            waits.port().open(connection, waits.saga(connection), REVIEW, "key", null);
            waits.port().keep(connection, MATCH, WaitSteps.event("one"), LONG);
            waits.port().close(connection, saga, "review", 0);
            connection.rollback();
        }

        assertThat(waits.waiters()).containsExactly(new Waiter(saga, 1, "correlation", true));
        assertThat(waits.fittingIds(saga)).isEmpty();
        assertThat(waits.log(saga)).isEmpty();
    }

    @Test
    default void open_and_closed_waits_are_listed_in_pages() throws Exception {
        var waits = new WaitSteps(fixture());
        var sagas = Stream.of(waits.saga(), waits.saga(), waits.saga()).sorted().toList();
        for (var saga : sagas.reversed()) waits.open(saga, REVIEW, "key");
        waits.close(sagas.get(1), 0);

        var first = transact(fixture(), connection -> waits.port().waiters(connection, MATCH, null, 2));
        var rest = transact(fixture(), connection -> waits.port().waiters(connection, MATCH, sagas.get(1), 2));

        assertThat(first)
                .extracting(Waiter::saga, Waiter::isOpen)
                .containsExactly(tuple(sagas.get(0), true), tuple(sagas.get(1), false));
        assertThat(rest).extracting(Waiter::saga).containsExactly(sagas.get(2));
    }

    @Test
    default void closing_a_wait_locks_its_saga() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.waiting();
        try (var closing = begin(fixture())) {
            waits.port().close(closing, saga, "review", 0);
            var locking = meanwhile(() -> waits.stored(saga));
            assertWaits(locking);

            closing.commit();

            assertThat(locking.get().id()).isEqualTo(saga);
        }
    }

    @Test
    default void the_log_shows_each_late_event_once() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.waiting();
        waits.keep("counted", "counted", "late", "late");
        waits.countFirst(saga);
        waits.keep("counted", "late", "later");
        waits.close(saga, 0);
        waits.close(saga, 0);

        assertThat(waits.log(saga))
                .extracting(SagaTransition::cause, SagaTransition::causeId, SagaTransition::steps)
                .containsExactly(
                        tuple(APPROVED, "late", "review: no longer waiting"),
                        tuple(APPROVED, "later", "review: no longer waiting"));
    }

    @Test
    default void a_late_event_changes_only_the_revision() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.waiting();
        var sagas = fixture().store().sagas();
        var before = waits.stored(saga);
        var changed = requireNonNull(sagas.find(saga)).changed();
        waits.keep("late");

        waits.close(saga, 0);

        assertThat(waits.stored(saga)).isEqualTo(before.revised());
        assertThat(requireNonNull(sagas.find(saga)).changed()).isEqualTo(changed);
    }

    @Test
    default void a_late_event_follows_the_change_that_ends_the_wait() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.waiting();
        var store = fixture().store().sagaStore();
        waits.keep("late");

        transact(fixture(), connection -> {
            var locked = requireNonNull(store.lock(connection, saga)).saga();
            store.change(connection, locked, new Entry("timeout", null, SagaStatus.RUNNING, "review"));
            waits.port().close(connection, saga, "review", 0);
            return true;
        });

        assertThat(waits.log(saga)).extracting(SagaTransition::cause).containsExactly("timeout", APPROVED);
        assertThat(waits.stored(saga).revision()).isEqualTo(2);
    }

    @Test
    default void ten_late_events_end_the_match_of_a_wait() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.waiting();
        for (int i = 1; i <= 9; i++) waits.keep("late" + i);
        waits.close(saga, 0);
        assertThat(waits.waiters()).hasSize(1);

        waits.keep("tenth", "eleventh");
        waits.close(saga, 0);

        assertThat(waits.log(saga)).hasSize(10);
        assertThat(waits.waiters()).isEmpty();
    }
}
