package dev.tidings.testkit.contract.store;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static dev.tidings.testkit.contract.store.StoreSteps.LONG;
import static dev.tidings.testkit.contract.store.StoreSteps.publish;
import static dev.tidings.testkit.contract.store.StoreSteps.storeSaga;
import static dev.tidings.testkit.contract.store.StoreSteps.text;
import static dev.tidings.testkit.contract.store.UnhandledSteps.QUEUE;
import static dev.tidings.testkit.contract.store.UnhandledSteps.bodies;
import static dev.tidings.testkit.contract.store.UnhandledSteps.failure;
import static dev.tidings.testkit.contract.store.UnhandledSteps.message;
import static dev.tidings.testkit.contract.store.UnhandledSteps.ofQueue;
import static java.util.Comparator.comparingInt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.Attention;
import dev.tidings.internal.store.Attention.Count;
import dev.tidings.saga.SagaStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules for the overview of work that waits for a person. */
interface AttentionContract {

    StoreFixture fixture();

    private Attention attention() throws Exception {
        return fixture().store().attention();
    }

    private UnhandledSteps steps() {
        return new UnhandledSteps(fixture());
    }

    @Test
    default void automatic_work_needs_no_attention() throws Exception {
        publish(fixture(), "ada", "one");
        storeSaga(fixture(), "order", SagaStatus.RUNNING, null);
        storeSaga(fixture(), "order", SagaStatus.COMPENSATING, null);
        storeSaga(fixture(), "order", SagaStatus.COMPLETED, null);
        steps().store(message("comes back"), failure(LONG));

        assertThat(attention()).isEqualTo(Attention.NONE);
        assertThat(attention().isNone()).isTrue();
    }

    @Test
    default void stuck_sagas_are_counted_by_name() throws Exception {
        storeSaga(fixture(), "trip", SagaStatus.STUCK, null);
        storeSaga(fixture(), "order", SagaStatus.STUCK, null);
        storeSaga(fixture(), "order", SagaStatus.STUCK, null);
        storeSaga(fixture(), "order", SagaStatus.RUNNING, null);

        assertThat(attention().stuckSagas()).containsExactly(new Count("order", "", 2), new Count("trip", "", 1));
        assertThat(attention().isNone()).isFalse();
    }

    @Test
    default void sagas_that_keep_failing_wait_for_a_person() throws Exception {
        var due = Instant.now().truncatedTo(ChronoUnit.MICROS);
        var broken = storeSaga(fixture(), "order", SagaStatus.RUNNING, due);
        var sagas = fixture().store().sagaStore();
        for (int time = 1; time < Attention.FAILURES; time++) sagas.putOff(broken, LONG, "no");
        assertThat(attention()).isEqualTo(Attention.NONE);

        sagas.putOff(broken, LONG, "no");

        assertThat(attention().failingSagas()).containsExactly(new Count("order", "", 1));
    }

    @Test
    default void dead_letters_need_a_person_until_they_are_discarded() throws Exception {
        steps().die(ofQueue("mails.queue", "ada", "first"));
        steps().die("second", "third");

        assertThat(attention().deadLetters()).containsExactly(new Count(QUEUE, "", 2), new Count("mails.queue", "", 1));

        fixture().store().deadLetters().discard(ALL.queue(QUEUE), "seen to");

        assertThat(attention().deadLetters()).containsExactly(new Count("mails.queue", "", 1));
    }

    @Test
    default void held_rows_are_counted_by_type_and_reason() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two", "three");
        var rows = relay.all();

        relay.hold(rows.get(0), LONG, "ACCESS_REFUSED");
        relay.hold(rows.get(1), LONG, "no queue is bound");

        assertThat(attention().heldRows())
                .containsExactly(
                        new Count("contract.happened", "ACCESS_REFUSED", 1),
                        new Count("contract.happened", "no queue is bound", 1));
    }

    @Test
    default void rows_that_wait_behind_others_are_not_counted() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two", "three");
        publish(fixture(), "bob", "reply");
        var rows = relay.all().stream()
                .sorted(comparingInt(
                        row -> List.of("one", "two", "three", "reply").indexOf(text(row))))
                .toList();

        relay.hold(rows.get(0), LONG, "ACCESS_REFUSED");
        relay.holdBehind(rows.get(1), rows.get(2));
        relay.giveUp(rows.get(3));

        assertThat(attention().heldRows())
                .containsExactly(
                        new Count("contract.happened", "ACCESS_REFUSED", 1),
                        new Count("contract.happened", "given up", 1));
    }

    @Test
    default void counting_may_stop_at_the_bound() throws Exception {
        for (var body : bodies(Attention.BOUND + 1)) steps().die(body);

        assertThat(attention().deadLetters())
                .singleElement()
                .satisfies(count -> assertThat(count.count()).isGreaterThanOrEqualTo(Attention.BOUND));
    }
}
