package dev.tidings.simulation.engines;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.CircuitBreaker;
import dev.tidings.Subscription;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.simulation.engines.Stage.Begun;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.Instance;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An instance keeps a claim only as long as it works on the message. */
class ClaimsTest {

    private static final BellPressed BELL = new BellPressed("north", 1);
    private static final Backoff TWICE = Backoff.fixed(ofSeconds(1)).attempts(2);

    private final Stage stage = new Stage();

    @Test
    void a_handler_may_outlast_its_claim() {
        stage.start("one", takesAtItsSecondTry(ofSeconds(100)));
        stage.start("two", takesAtItsSecondTry(ofSeconds(100)));

        stage.publish(BELL);
        stage.until(() -> stage.opened().size() == 1);

        stage.passes(ofMinutes(5));
        assertThat(stage.begun()).hasSize(2);
        assertThat(stage.called("Returns.renew")).hasSizeBetween(8, 10);
        assertThat(stage.deadLetters()).isEmpty();
    }

    @Test
    void a_claim_is_renewed_while_the_instance_stops() {
        var one = stage.start("one", takesAtItsSecondTry(ofSeconds(100)), builder -> builder.drainTimeout(ofHours(1)));
        stage.publish(BELL);
        stage.until(() -> stage.begun().size() == 2);

        one.stopConsuming();
        stage.start("two", takesAtItsSecondTry(ofSeconds(100)));
        stage.until(one::hasStopped);

        stage.passes(ofMinutes(5));
        assertThat(stage.begun()).hasSize(2);
        assertThat(stage.opened()).hasSize(1);
        assertThat(stage.called("Returns.renew")).hasSizeBetween(8, 10);
    }

    @Test
    void a_failed_renewal_is_repeated_in_time() {
        stage.start("one", takesAtItsSecondTry(ofSeconds(100)));
        stage.publish(BELL);
        stage.until(() -> stage.begun().size() == 2);

        stage.silence("Returns.renew");
        stage.until(() -> stage.called("Returns.renew").size() == 3);
        stage.heal();
        stage.start("two", takesAtItsSecondTry(ofSeconds(100)));
        stage.until(() -> stage.opened().size() == 1);

        stage.passes(ofMinutes(5));
        assertThat(stage.begun()).hasSize(2);
    }

    @Test
    void another_instance_takes_over_after_the_claim() {
        var one = stage.start("one", takesAtItsSecondTry(ofHours(1)));
        stage.publish(BELL);
        stage.until(() -> stage.begun().size() == 2);

        one.kill();
        stage.start("two", instance -> subscription().on(BellPressed.class, instance.opens((message, tx) -> {})));
        stage.until(() -> stage.opened().size() == 1);

        assertThat(between(stage.begun().get(1), stage.begun().get(2))).isBetween(ofSeconds(29), ofSeconds(32));
    }

    @Test
    void a_short_handler_renews_no_claim() {
        stage.start("one", takesAtItsSecondTry(ofSeconds(5)));

        for (int time = 1; time <= 5; time++) {
            stage.publish(new BellPressed("north", time));
            stage.passes(ofSeconds(20));
        }

        assertThat(stage.opened()).hasSize(5);
        assertThat(stage.called("Returns.renew")).hasSizeLessThan(5);
    }

    /** Only a poll finds messages that other instances have stored. */
    @Test
    void due_messages_are_polled_once_a_second() {
        stage.start("one", takesAtItsSecondTry(Duration.ZERO));
        stage.passes(ofSeconds(10));
        int before = stage.called("DueWork.find").size();

        stage.passes(ofSeconds(100));

        assertThat(stage.called("DueWork.find").size() - before).isBetween(95, 105);
    }

    @Test
    void polls_slow_down_during_a_database_outage() {
        stage.start("one", takesAtItsSecondTry(Duration.ZERO));
        stage.silence("Returns.claim");
        stage.silence("DueWork.find");
        stage.passes(ofSeconds(10));
        int before = stage.called("Returns.claim").size();

        stage.passes(ofSeconds(100));

        assertThat(stage.called("Returns.claim").size() - before)
                .as("at most every five seconds, with random pauses")
                .isBetween(18, 42);
    }

    @Test
    void slow_handlers_get_no_more_claims_than_can_run() throws Exception {
        stage.start(
                "one",
                instance -> takesAtItsSecondTry(ofHours(1))
                        .apply(instance)
                        .concurrency(2)
                        .retry(Backoff.fixed(ofSeconds(10)).attempts(2)));
        publishTwenty();

        stage.passes(ofSeconds(60));

        assertThat(stage.store().retries().status(UnhandledFilter.ALL).underWay())
                .isOne();
    }

    @Test
    void two_instances_share_slow_retries() {
        for (var name : List.of("one", "two"))
            stage.start(
                    name,
                    instance -> takesAtItsSecondTry(ofHours(1))
                            .apply(instance)
                            .concurrency(16)
                            .retry(Backoff.fixed(ofSeconds(10)).jitter(0).attempts(2)));
        publishTwenty();

        stage.passes(ofSeconds(60));

        assertThat(stage.begun()).hasSize(40);
    }

    @Test
    void many_due_messages_follow_without_a_pause() {
        stage.start(
                "one",
                instance -> takesAtItsSecondTry(ofMillis(10))
                        .apply(instance)
                        .concurrency(2)
                        .retry(Backoff.fixed(ofSeconds(10)).attempts(2)));
        publishTwenty();

        stage.until(() -> stage.opened().size() == 20);

        assertThat(between(stage.begun().get(20), stage.begun().get(39))).isLessThan(ofMillis(500));
        int looks = (int) stage.called("Returns.claim").stream()
                .filter(at -> at.compareTo(stage.begun().get(20).at()) >= 0)
                .count();
        assertThat(looks)
                .as("after ten quick ones, each poll returns several messages")
                .isBetween(4, 16);
    }

    @Test
    void the_next_message_of_a_subject_follows_at_once() {
        stage.start(
                "one",
                instance -> subscription().ordered().on(BellPressed.class, instance.opens((message, tx) -> {
                    if (stage.begun().size() == 1) throw new IllegalStateException("the bell is broken");
                })));
        for (int time = 1; time <= 5; time++) stage.publish(new BellPressed("north", time));

        stage.until(() -> stage.opened().size() == 5);

        assertThat(between(stage.begun().get(1), stage.begun().get(5))).isLessThan(ofMillis(200));
    }

    @Test
    void an_immediate_retry_is_not_stored() {
        stage.start(
                "one",
                instance -> takesAtItsSecondTry(Duration.ZERO)
                        .apply(instance)
                        .retry(Backoff.fixed(ofHours(1)).attempts(3).immediately(1)));
        stage.publish(BELL);

        stage.until(() -> stage.opened().size() == 1);

        assertThat(stage.called("UnhandledMessages.store")).isEmpty();
        assertThat(stage.begun()).hasSize(2);
    }

    @Test
    void the_next_poll_is_at_the_due_time() {
        stage.start(
                "one",
                instance -> takesAtItsSecondTry(Duration.ZERO)
                        .apply(instance)
                        .retry(Backoff.fixed(ofMillis(900)).attempts(2)));
        stage.passes(ofMillis(500));
        int before = stage.called("Returns.claim").size();
        stage.publish(BELL);

        stage.until(() -> stage.opened().size() == 1);

        assertThat(between(stage.begun().get(0), stage.begun().get(1))).isBetween(ofMillis(900), ofMillis(905));
        assertThat(stage.called("Returns.claim").size() - before).isLessThan(6);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void a_retry_stored_during_a_poll_is_punctual(long seed) {
        var anew = new Stage(seed);
        anew.start(
                "one",
                instance -> subscription()
                        .concurrency(16)
                        .retry(Backoff.fixed(ofMillis(50)).attempts(2))
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            if (anew.begun().size() > 16) return;
                            instance.waits(ofMillis(500));
                            throw new IllegalStateException("the bell is broken");
                        })));
        anew.passes(ofMillis(500));
        for (int time = 1; time <= 16; time++) anew.publish(new BellPressed("door" + time, time));

        anew.until(() -> anew.opened().size() == 16);

        assertThat(between(anew.begun().get(0), anew.begun().get(31))).isBetween(ofMillis(550), ofMillis(600));
        assertThat(anew.called("Returns.claim").size()).as("not one each").isLessThan(12);
    }

    @Test
    void hanging_retries_leave_room_for_new_messages() {
        stage.start(
                "one",
                instance -> subscription().concurrency(4).on(BellPressed.class, instance.opens((message, tx) -> {
                    if (message.data().door().equals("quick")) return;
                    if (stage.begun().size() <= 8) throw new IllegalStateException("the bell is broken");
                    instance.waits(ofHours(1));
                })));
        for (int time = 1; time <= 8; time++) stage.publish(new BellPressed("slow", time));
        stage.until(() -> stage.begun().size() > 8);
        stage.passes(ofSeconds(10));

        stage.publish(new BellPressed("quick", 9));

        stage.passes(ofMillis(10));
        assertThat(stage.opened()).extracting(Stage.DoorOpened::door).containsExactly("quick");
        assertThat(stage.begun()).hasSize(8 + 3 + 1);
    }

    /** For example, out of memory. */
    @Test
    void a_claimed_message_is_retried_after_an_internal_error() {
        var faulty = new StillBreaker(CircuitBreaker.State.CLOSED) {
            private int asked;

            @Override
            public boolean tryBegin() {
                if (++asked == 2) throw new LinkageError("as this test wants it");
                return true;
            }
        };
        stage.start(
                "one",
                instance -> subscription()
                        .circuitBreaker(faulty)
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            if (stage.begun().size() == 1) throw new IllegalStateException("the bell is broken");
                        })));

        stage.publish(BELL);

        stage.until(() -> stage.opened().size() == 1);
        assertThat(between(stage.begun().get(0), stage.begun().get(1))).isBetween(ofSeconds(1), ofSeconds(3));
    }

    @Test
    void a_failed_report_of_a_failure_is_repeated() {
        stage.start(
                "one",
                instance -> subscription()
                        .retry(Backoff.fixed(ofSeconds(1)).attempts(3))
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            if (stage.begun().size() <= 2) throw new IllegalStateException("the bell is broken");
                        })));
        stage.refuse("Returns.failed", Ports.BROKEN);
        stage.publish(BELL);
        stage.until(() -> stage.called("Returns.failed").size() == 1);

        stage.heal();

        stage.until(() -> stage.opened().size() == 1);
        assertThat(between(stage.begun().get(1), stage.begun().get(2))).isLessThan(ofSeconds(4));
    }

    private void publishTwenty() {
        for (int time = 1; time <= 20; time++) stage.publish(new BellPressed("door" + time, time));
        stage.until(() -> stage.begun().size() == 20);
    }

    private Function<Instance, Subscription> takesAtItsSecondTry(Duration time) {
        return instance -> subscription().on(BellPressed.class, instance.opens((message, tx) -> {
            long tries = stage.begun().stream()
                    .filter(each -> each.bell().equals(message.data()))
                    .count();
            if (tries == 1) throw new IllegalStateException("the bell is broken");
            instance.waits(time);
        }));
    }

    private static Subscription subscription() {
        return Subscription.of(Stage.QUEUE).retry(TWICE);
    }

    private static Duration between(Begun one, Begun other) {
        return other.at().minus(one.at());
    }

    private static final class Switch extends StillBreaker {

        State state = State.CLOSED;

        Switch() {
            super(State.CLOSED);
        }

        @Override
        public State state() {
            return state;
        }
    }

    /** After a fresh message, only one retry may run at a time. So the other two wait for a worker. */
    @Test
    void a_retry_that_returns_to_the_store_for_an_open_breaker_does_not_hold_up_itself() {
        var breaker = new Switch();
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .ordered()
                        .concurrency(4)
                        .retry(Backoff.fixed(Duration.ofMillis(200)).attempts(9))
                        .circuitBreaker(breaker)
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            if (stage.begun().size() <= 3) throw new IllegalStateException("the bell is broken");
                            if (stage.begun().size() > 4) return;
                            instance.waits(Duration.ofMillis(300));
                            breaker.state = CircuitBreaker.State.OPEN;
                            instance.waits(ofSeconds(5));
                            breaker.state = CircuitBreaker.State.CLOSED;
                        })));

        stage.publish(new BellPressed("north", 1), new BellPressed("east", 1), new BellPressed("south", 1));

        stage.until(() -> stage.opened().size() == 3);
    }
}
