package dev.tidings.testkit.contract.store;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static dev.tidings.testkit.contract.store.UnhandledSteps.failure;
import static dev.tidings.testkit.contract.store.UnhandledSteps.message;
import static dev.tidings.testkit.contract.store.UnhandledSteps.ofSubject;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.deadletter.Retries;
import dev.tidings.deadletter.WaitingMessage;
import dev.tidings.deadletter.WaitingMessage.State;
import dev.tidings.internal.deadletter.UnhandledViews.RetriesStatus;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Rules for retries: a person can list, hurry and cancel them. */
interface RetriesContract {

    StoreFixture fixture();

    private Retries retries() {
        return fixture().store().retries();
    }

    private UnhandledSteps steps() {
        return new UnhandledSteps(fixture());
    }

    /** Stores one message of each kind: under way, due later, waiting behind another, and dead. */
    private void oneOfEach() throws Exception {
        steps().store(ofSubject("ada", "under way"), failure(Duration.ZERO));
        steps().claimOne();
        steps().store(message("later"), failure(StoreSteps.LONG));
        steps().waitBehind(ofSubject("ada", "behind"));
        steps().die("dead");
    }

    @Test
    default void retries_are_listed_with_their_state() throws Exception {
        oneOfEach();

        var listed = retries().list(ALL, 0, 10);

        assertThat(listed)
                .extracting(WaitingMessage::state)
                .containsExactly(State.UNDER_WAY, State.RETRY, State.BEHIND);
        assertThat(listed).extracting(waiting -> waiting.dueAt() != null).containsExactly(true, true, false);
        assertThat(listed).extracting(waiting -> waiting.failure() != null).containsExactly(true, true, false);
        assertThat(retries().list(ALL, listed.getFirst().id(), 1)).containsExactly(listed.get(1));
        assertThat(retries().list(ALL.subject("ada"), 0, 10)).containsExactly(listed.get(0), listed.get(2));
    }

    @Test
    default void the_status_counts_retries_by_state() throws Exception {
        assertThat(retries().status(ALL)).isEqualTo(new RetriesStatus(0, 0, 0, 0, 0, null));
        oneOfEach();

        var status = retries().status(ALL);

        assertThat(status).isEqualTo(new RetriesStatus(1, 1, 1, 0, 0, Objects.requireNonNull(status.oldest())));
        assertThat(retries().status(ALL.subject("ada")).waiting()).isZero();
    }

    @Test
    default void a_retry_that_just_became_due_is_not_stuck() throws Exception {
        steps().die("dead");
        assertThat(retries().status(ALL)).isEqualTo(new RetriesStatus(0, 0, 0, 0, 0, null));

        steps().store(message("due"), failure(Duration.ZERO));

        assertThat(retries().status(ALL).waiting()).isEqualTo(1);
        assertThat(retries().status(ALL).stuck()).isZero();
    }

    @Test
    default void retry_now_skips_messages_under_way() throws Exception {
        oneOfEach();

        assertThat(retries().retryNow(ALL)).isEqualTo(1);

        assertThat(retries().retryNow(ALL)).as("what is due already").isZero();
        assertThat(steps().claimedBodies()).containsExactly("later");
    }

    @Test
    default void a_cancelled_retry_becomes_a_dead_letter() throws Exception {
        steps().store(message("one"), failure(StoreSteps.LONG));
        steps().store(message("other"), failure(StoreSteps.LONG));
        var before = retries().list(ALL, 0, 1).getFirst();
        var one = before.id();

        assertThat(retries().cancel(ALL.ids(Set.of(one)), "the shop is closed")).isEqualTo(1);

        var letter = steps().dead().getFirst();
        assertThat(letter.id()).isEqualTo(one);
        assertThat(letter.failure().first())
                .isEqualTo(Objects.requireNonNull(before.failure()).first());
        assertThat(letter.failure().reason()).isEqualTo("cancelled");
        assertThat(letter.failure().detail()).startsWith("the shop is closed");
        assertThat(letter.failure().exception()).isEqualTo("java.lang.IllegalStateException");
        assertThat(retries().list(ALL, 0, 10))
                .extracting(WaitingMessage::id)
                .doesNotContain(one)
                .hasSize(1);
    }

    @Test
    default void a_cancelled_retry_keeps_the_text_of_its_failure() throws Exception {
        var failed = failure(StoreSteps.LONG);
        steps().store(message("one"), failed);

        retries().cancel(ALL, "the shop is closed");

        assertThat(steps().dead().getFirst().failure().detail())
                .isEqualTo("the shop is closed (after " + failed.reason() + ": " + failed.detail() + ")");
    }

    @Test
    default void cancelling_a_running_attempt_prevents_its_effect() throws Exception {
        steps().store(message("late"), failure(Duration.ZERO));
        var claim = steps().claimOne();

        assertThat(retries().cancel(ALL, "the shop is closed")).isEqualTo(1);

        assertThat(steps().settle(claim)).isFalse();
        assertThat(steps().returns().failed(claim, failure(Duration.ZERO))).isFalse();
        assertThat(steps().deadBodies(ALL)).containsExactly("late");
    }

    @Test
    default void a_first_attempt_can_be_cancelled() throws Exception {
        fixture().store().unhandled().messages().begin(message("first attempt"), StoreSteps.LONG);

        assertThat(retries().cancel(ALL, "the shop is closed")).isEqualTo(1);

        var failure = steps().dead().getFirst().failure();
        assertThat(failure.reason()).isEqualTo("cancelled");
        assertThat(failure.detail()).isEqualTo("the shop is closed");
        assertThat(failure.first()).isBeforeOrEqualTo(failure.last());
    }

    @Test
    default void later_messages_wait_behind_a_cancelled_one() throws Exception {
        steps().store(ofSubject("ada", "first"), failure(StoreSteps.LONG));
        steps().waitBehind(ofSubject("ada", "second"));

        assertThat(retries().cancel(ALL, "the shop is closed")).isEqualTo(1);

        assertThat(steps().claim()).isEmpty();
        assertThat(retries().list(ALL, 0, 10)).extracting(WaitingMessage::state).containsExactly(State.BEHIND);
    }

    @Test
    default void an_empty_set_of_ids_changes_no_retries() throws Exception {
        oneOfEach();

        assertThat(retries().retryNow(ALL.ids(Set.of()))).isZero();
        assertThat(retries().cancel(ALL.ids(Set.of()), "the shop is closed")).isZero();
    }
}
