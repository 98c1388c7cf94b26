package dev.tidings.internal.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Backoff;
import dev.tidings.CircuitBreaker;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.Ordering;
import dev.tidings.ReplyType;
import dev.tidings.internal.consumer.concurrency.StillBreaker;
import dev.tidings.internal.handler.NothingToUndo;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueSubscriptionTest {

    @EventType("user.created")
    record UserCreated(String email) {}

    @EventType("user.deleted")
    record UserDeleted(String email) {}

    @CommandType("meal.cook")
    record Cook(String dish) implements Command<Cooked> {}

    @ReplyType("meal.cooked")
    record Cooked() {}

    @Test
    void answers_are_the_reply_and_nothing_to_undo() {
        var answering = QueueSubscription.of("q").answer(Cook.class, (message, tx) -> new Cooked());

        assertThat(answering.answers()).containsExactlyInAnyOrder(Cooked.class, NothingToUndo.class);
        assertThat(answering.batched(2).batch()).isEqualTo(2);
        assertThat(QueueSubscription.of("q").answers()).isEmpty();
    }

    @Test
    void a_subscription_with_an_intent_cannot_be_batched() {
        var intending = QueueSubscription.of("q")
                .answerWithIntent(Cook.class, (message, tx) -> {}, (message, tx) -> new Cooked());

        assertThat(intending.batched(1).answers()).contains(Cooked.class);
        assertRefused("answerWithIntent and batched exclude each other", () -> intending.batched(2));
    }

    @Test
    void merged_subscriptions_have_the_lower_concurrency() {
        var one = QueueSubscription.of("q").on(UserCreated.class, (message, tx) -> {});
        var other = QueueSubscription.of("q")
                .on(UserDeleted.class, (message, tx) -> {})
                .concurrency(1);

        var both = one.and(other);

        assertThat(both.queue()).isEqualTo("q");
        assertThat(both.handled()).containsExactlyInAnyOrder(UserCreated.class, UserDeleted.class);
        assertThat(both.types().all()).hasSize(2);
        assertThat(both.concurrency()).isEqualTo(1);
    }

    @Test
    void a_type_with_two_handlers_is_rejected() {
        var one = QueueSubscription.of("q").on(UserCreated.class, (message, tx) -> {});

        assertThatThrownBy(() -> one.on(UserCreated.class, (message, tx) -> {}))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(UserCreated.class.getName() + " has two handlers");
        assertThatThrownBy(() -> one.and(one)).isInstanceOf(ConfigurationException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "two words", "amq.own", "line\nbreak"})
    void a_malformed_queue_name_is_rejected(String name) {
        assertThatThrownBy(() -> QueueSubscription.of(name)).isInstanceOf(ConfigurationException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, 32_768})
    void a_concurrency_out_of_bounds_is_rejected(int concurrency) {
        assertThatThrownBy(() -> QueueSubscription.of("q").concurrency(concurrency))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("q: concurrency must be 1 to 32767");
    }

    @Test
    void options_are_accepted_up_to_their_bounds() {
        assertThat(QueueSubscription.of("q").concurrency(1).concurrency()).isEqualTo(1);
        assertThat(QueueSubscription.of("q").concurrency(32_767).concurrency()).isEqualTo(32_767);
        assertThat(QueueSubscription.of("q").batched(1).batch()).isEqualTo(1);
        assertThat(QueueSubscription.of("q").batched(50).batch()).isEqualTo(50);
        assertThat(QueueSubscription.of("q".repeat(240)).deadLetterQueue()).isEqualTo("q".repeat(240) + ".dlq");
        assertRefused("a batch must be 1 to 50", () -> QueueSubscription.of("q").batched(0));
        assertRefused("a batch must be 1 to 50", () -> QueueSubscription.of("q").batched(51));
        assertRefused("Invalid queue name", () -> QueueSubscription.of("q".repeat(241)));
    }

    @Test
    void options_that_exclude_each_other_are_refused() {
        var batched = QueueSubscription.of("q").batched(2);
        var ordered = QueueSubscription.of("q").ordered(Ordering.BLOCK);

        assertRefused("batched and atLeastOnce exclude each other", batched::atLeastOnce);
        assertRefused("ordered and atLeastOnce exclude each other", ordered::atLeastOnce);
        assertThat(batched.ordered(Ordering.BLOCK).batch()).isEqualTo(2);
        assertRefused(
                "circuitBreaker and batched exclude each other",
                () -> batched.circuitBreaker(new StillBreaker(CircuitBreaker.State.OPEN)));
        assertThat(ordered.circuitBreaker(new StillBreaker(CircuitBreaker.State.OPEN))
                        .ordering())
                .isEqualTo(Ordering.BLOCK);
        assertThat(QueueSubscription.of("q").batched(1).atLeastOnce().isOnce()).isFalse();
    }

    @Test
    void merged_subscriptions_have_the_stricter_options() {
        var patient = Backoff.fixed(Duration.ofHours(1));
        var breaker = new StillBreaker(CircuitBreaker.State.OPEN);
        var one = QueueSubscription.of("q").atLeastOnce().retry(patient).circuitBreaker(breaker);
        var other = QueueSubscription.of("q").ordered(Ordering.SKIP);

        for (var both : List.of(one.and(other), other.and(one))) {
            assertThat(both.isOnce()).isTrue();
            assertThat(both.ordering()).isEqualTo(Ordering.SKIP);
            assertThat(both.backoff()).isEqualTo(patient);
            assertThat(both.circuitBreaker()).isSameAs(breaker);
        }
        assertThat(one.and(QueueSubscription.of("q").atLeastOnce()).isOnce()).isFalse();
        assertThat(QueueSubscription.of("q")
                        .batched(5)
                        .and(QueueSubscription.of("q").batched(3))
                        .batch())
                .isEqualTo(3);
    }

    @Test
    void subscriptions_with_contradicting_options_cannot_be_merged() {
        var patient = QueueSubscription.of("q").retry(Backoff.fixed(Duration.ofHours(1)));
        var hasty = QueueSubscription.of("q").retry(Backoff.fixed(Duration.ofSeconds(1)));
        var guarded = QueueSubscription.of("q").circuitBreaker(new StillBreaker(CircuitBreaker.State.OPEN));

        assertRefused("set different retries", () -> patient.and(hasty));
        assertRefused(
                "set different circuit breakers",
                () -> guarded.and(
                        QueueSubscription.of("q").circuitBreaker(new StillBreaker(CircuitBreaker.State.OPEN))));
        assertThat(patient.and(patient).backoff()).isEqualTo(patient.backoff());
        assertThat(guarded.and(guarded).circuitBreaker()).isSameAs(guarded.circuitBreaker());
        assertThatThrownBy(() -> patient.and(QueueSubscription.of("another")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("different queues: q, another");
    }

    private static void assertRefused(String why, ThrowingCallable making) {
        assertThatThrownBy(making).isInstanceOf(ConfigurationException.class).hasMessageContaining(why);
    }
}
