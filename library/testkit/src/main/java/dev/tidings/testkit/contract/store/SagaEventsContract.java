package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.LONG;
import static dev.tidings.testkit.contract.store.StoreSteps.assertWaits;
import static dev.tidings.testkit.contract.store.StoreSteps.begin;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static dev.tidings.testkit.contract.store.WaitSteps.APPROVED;
import static dev.tidings.testkit.contract.store.WaitSteps.MATCH;
import static dev.tidings.testkit.contract.store.WaitSteps.REVIEW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaWaits.Declared;
import dev.tidings.internal.store.SagaWaits.Match;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules for the events that are kept for sagas. A store without waits skips these cases. */
interface SagaEventsContract {

    StoreFixture fixture();

    @Test
    default void a_new_wait_knows_whether_an_event_fits() throws Exception {
        var waits = new WaitSteps(fixture());
        var earlier = waits.saga();
        var later = waits.saga();

        assertThat(waits.open(earlier, REVIEW, "key")).isFalse();
        waits.keep("one");
        assertThat(waits.open(later, REVIEW, "key")).isTrue();

        assertThat(waits.fittingIds(earlier)).containsExactly("one");
        assertThat(waits.fittingIds(later)).containsExactly("one");
    }

    @Test
    default void an_event_with_another_match_does_not_fit() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.waiting();

        for (var other : List.of(
                new Match("bill", "review", "key"),
                new Match("order", "pay", "key"),
                new Match("order", "review", "other")))
            assertThat(waits.keep(other, WaitSteps.event("one"), LONG)).isEmpty();

        assertThat(waits.fittingIds(saga)).isEmpty();
    }

    @Test
    default void an_event_of_another_type_does_not_fit() throws Exception {
        var waits = new WaitSteps(fixture());
        waits.keep(MATCH, WaitSteps.event("/contract", "one", "contract.other"), LONG);

        assertThat(waits.fittingIds(waits.waiting())).isEmpty();
    }

    @Test
    default void an_expired_event_fits_only_earlier_waits() throws Exception {
        var waits = new WaitSteps(fixture());
        var earlier = waits.waiting();
        waits.keepExpired("one");

        assertThat(waits.fittingIds(earlier)).containsExactly("one");
        assertThat(waits.fittingIds(waits.waiting())).isEmpty();
    }

    @Test
    default void an_event_counts_for_one_step_of_each_saga() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.waiting();
        var again = new Match("order", "again", "key");
        waits.keep("one");
        waits.keep(again, WaitSteps.event("one"), LONG);
        waits.countFirst(saga);
        waits.open(saga, new Declared("order", 1, "again", List.of(APPROVED)), "key");

        assertThat(waits.fitting(saga, "again")).isEmpty();
        assertThat(waits.fittingIds(waits.waiting())).containsExactly("one");
        waits.keep(again, WaitSteps.event("/elsewhere", "one", APPROVED), LONG);
        assertThat(waits.fitting(saga, "again")).hasSize(1);
    }

    @Test
    default void a_kept_event_comes_back_unchanged() throws Exception {
        var waits = new WaitSteps(fixture());
        var event = WaitSteps.event("one");
        waits.keep(MATCH, event, LONG);

        var kept = waits.fitting(waits.waiting(), "review").getFirst();

        assertThat(kept.key()).isEqualTo("key");
        assertThat(kept.position()).isPositive();
        assertThat(kept.message()).usingRecursiveComparison().isEqualTo(event.message());
    }

    @Test
    default void kept_events_have_the_order_of_their_commits() throws Exception {
        var waits = new WaitSteps(fixture());
        try (var first = begin(fixture())) {
            waits.port().keep(first, MATCH, WaitSteps.event("z"), LONG);
            var second = meanwhile(() -> waits.keep(MATCH, WaitSteps.event("a"), LONG));
            assertWaits(second);
            waits.port().keep(first, MATCH, WaitSteps.event("y"), LONG);
            first.commit();
            second.get();
        }

        assertThat(waits.fittingIds(waits.waiting())).containsExactly("z", "y", "a");
    }

    @Test
    default void the_start_event_of_a_saga_does_not_fit() throws Exception {
        var waits = new WaitSteps(fixture());
        var start = new SagaStore.Entry(APPROVED, "one", null, "");
        var saga = StoreSteps.transact(fixture(), connection -> waits.saga(connection, start));
        waits.open(saga, REVIEW, "key");
        waits.keep("one", "two");

        assertThat(waits.fittingIds(saga)).containsExactly("two");
    }

    @Test
    default void only_expired_events_are_forgotten_up_to_a_limit() throws Exception {
        var waits = new WaitSteps(fixture());
        for (var id : List.of("one", "two", "three")) waits.keepExpired(id);
        waits.keep("fresh");

        assertThat(waits.port().forget(2)).isTrue();
        assertThat(waits.port().forget(1)).isTrue();
        assertThat(waits.port().forget(1)).isFalse();
        assertThat(waits.fittingIds(waits.waiting())).containsExactly("fresh");
    }

    @Test
    default void an_open_wait_keeps_its_expired_event() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.waiting();
        waits.keepExpired("one");

        waits.port().forget(1);

        assertThat(waits.port().forget(1)).as("the cleanup ends").isFalse();
        assertThat(waits.fittingIds(saga)).containsExactly("one");
    }

    @Test
    default void a_late_event_stays_until_the_log_shows_it() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.waiting();
        waits.close(saga, 0);
        waits.keepExpired("late");

        waits.port().forget(10);
        waits.close(saga, 0);

        assertThat(waits.log(saga)).hasSize(1);
    }

    @Test
    default void other_waits_keep_no_expired_event() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.waiting();
        waits.keepExpired("one");
        waits.countFirst(saga);
        waits.waiting();

        assertThat(waits.port().forget(1)).isTrue();
        assertThat(waits.port().forget(1)).isFalse();
    }

    @Test
    default void the_newest_version_is_the_highest_that_waits_for_events() throws Exception {
        var port = new WaitSteps(fixture()).port();
        port.announce(List.of(
                REVIEW,
                new Declared("order", 2, "review", List.of(APPROVED)),
                new Declared("order", 3, "rest", List.of()),
                new Declared("bill", 5, "review", List.of(APPROVED))));

        assertThat(port.newestVersion("order")).isEqualTo(2);
        assertThat(port.newestVersion("unknown")).isZero();
    }

    @Test
    default void a_step_has_the_types_of_its_last_announcement() throws Exception {
        var waits = new WaitSteps(fixture());
        var saga = waits.waiting();
        waits.keep(MATCH, WaitSteps.event("/contract", "one", "contract.other"), LONG);
        waits.port().announce(List.of(REVIEW, new Declared("order", 2, "review", List.of("contract.other"))));
        assertThat(waits.fittingIds(saga)).isEmpty();

        waits.port().announce(List.of(new Declared("order", 1, "review", List.of(APPROVED, "contract.other"))));

        assertThat(waits.fittingIds(saga)).containsExactly("one");
    }
}
