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

import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.saga.SagaStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules for the troubles of the stored work. */
interface TroublesContract {

    StoreFixture fixture();

    /** Leaves out the lanes, which have no owner unless a test takes them. */
    private List<String> troubles() {
        return fixture().store().troubles().find().stream()
                .filter(each -> !TroubleKind.LANES_OWNERLESS.is(each))
                .map(each -> String.join(" ", each.code(), each.name(), String.valueOf(each.count()), each.reason())
                        .strip())
                .toList();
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

        assertThat(troubles()).isEmpty();
    }

    @Test
    default void stuck_sagas_are_counted_by_name() throws Exception {
        storeSaga(fixture(), "trip", SagaStatus.STUCK, null);
        storeSaga(fixture(), "order", SagaStatus.STUCK, null);
        storeSaga(fixture(), "order", SagaStatus.STUCK, null);
        storeSaga(fixture(), "order", SagaStatus.RUNNING, null);

        assertThat(troubles()).containsExactly("sagas-stuck order 2", "sagas-stuck trip 1");
    }

    @Test
    default void sagas_that_keep_failing_wait_for_a_person() throws Exception {
        var due = Instant.now().truncatedTo(ChronoUnit.MICROS);
        var broken = storeSaga(fixture(), "order", SagaStatus.RUNNING, due);
        var sagas = fixture().store().sagaStore();
        for (int time = 1; time < TroubleRecords.FAILURES; time++) sagas.putOff(broken, LONG, "no");
        assertThat(troubles()).isEmpty();

        sagas.putOff(broken, LONG, "no");

        assertThat(troubles()).containsExactly("sagas-failing order 1");
    }

    @Test
    default void dead_letters_need_a_person_until_they_are_discarded() throws Exception {
        steps().die(ofQueue("mails.queue", "ada", "first"));
        steps().die("second", "third");

        assertThat(troubles())
                .containsExactly(
                        "dead-letters " + QUEUE + " 2 handler-failed", "dead-letters mails.queue 1 handler-failed");

        fixture().store().deadLetters().discard(ALL.queue(QUEUE), "seen to");

        assertThat(troubles()).containsExactly("dead-letters mails.queue 1 handler-failed");
    }

    @Test
    default void held_rows_are_counted_by_type_and_reason() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two", "three");
        var rows = relay.all();

        relay.hold(rows.get(0), LONG, "ACCESS_REFUSED");
        relay.hold(rows.get(1), LONG, "no queue is bound");

        assertThat(troubles())
                .containsExactly(
                        "rows-held contract.happened 1 ACCESS_REFUSED",
                        "rows-held contract.happened 1 no queue is bound");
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

        assertThat(troubles())
                .containsExactly(
                        "rows-given-up contract.happened 1 given up", "rows-held contract.happened 1 ACCESS_REFUSED");
    }

    @Test
    default void counting_may_stop_at_the_bound() throws Exception {
        for (var body : bodies(TroubleRecords.BOUND + 1)) steps().die(body);

        assertThat(fixture().store().troubles().find())
                .filteredOn(TroubleKind.DEAD_LETTERS::is)
                .singleElement()
                .satisfies(count -> assertThat(count.count()).isGreaterThanOrEqualTo(TroubleRecords.BOUND));
    }
}
