package dev.tidings.simulation.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Ordering;
import dev.tidings.Subscription;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.simulation.SimulatedBreaker;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.DoorOpened;
import dev.tidings.simulation.engines.Stage.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An instance holds no deliveries that it cannot handle, and does not send them back again and again. */
class FetchingTest {

    private Stage stage = new Stage();
    private boolean isBellBroken;

    @Test
    void a_pause_moves_held_deliveries_to_the_store_and_counts_no_attempt() {
        start("one", subscription().concurrency(2).retry(Backoff.none()), ofSeconds(10));
        ring(10);
        stage.until(() -> stage.begun().size() == 2);

        pause();
        stage.passes(ofSeconds(15));

        assertThat(stage.opened()).hasSize(2);
        assertThat(stage.broker().unsettled(Stage.QUEUE)).isZero();
        assertThat(stage.called("Broker.requeue")).isEmpty();
        assertThat(inStore()).isEqualTo(2);
        assertThat(stage.broker().waiting(Stage.QUEUE)).isEqualTo(6);
        stage.store().pauses().resume(Stage.QUEUE);
        stage.until(() -> stage.opened().size() == 10);
        assertThat(stage.begun()).hasSize(10);
    }

    @ParameterizedTest
    @EnumSource(names = {"BLOCK", "SKIP"})
    void pauses_keep_the_order_of_instances_with_different_concurrency(Ordering ordering) {
        for (int seed = 1; seed <= 5; seed++) {
            stage = new Stage(seed);
            start("one", subscription().ordered(ordering).concurrency(32), ofSeconds(1));
            start("two", subscription().ordered(ordering).concurrency(2), ofSeconds(1));
            ring(80);

            for (int pauses = 0; pauses < 3; pauses++) {
                stage.passes(ofSeconds(6));
                pause();
                stage.passes(ofSeconds(8));
                assertThat(stage.broker().unsettled(Stage.QUEUE)).isZero();
                stage.store().pauses().resume(Stage.QUEUE);
            }

            stage.until(() -> stage.opened().size() == 80);
            assertThat(times()).as("seed %d", seed).isEqualTo(upTo(80));
        }
    }

    @Test
    void a_handler_that_hangs_does_not_keep_the_deliveries_of_a_paused_ordered_queue() {
        start("one", subscription().ordered(), ofMinutes(10));
        ring(3);
        stage.until(() -> stage.begun().size() == 1);

        pause();
        stage.passes(ofMinutes(1));

        assertThat(stage.broker().unsettled(Stage.QUEUE)).isZero();
        stage.store().pauses().resume(Stage.QUEUE);
        stage.until(() -> stage.opened().size() == 3);
        assertThat(times()).isEqualTo(upTo(3));
    }

    @Test
    void a_pause_parks_a_held_message_that_cannot_be_read_once() {
        start("one", subscription().ordered().concurrency(1), ofSeconds(10));
        ring(1);
        stage.publish("no message".getBytes(UTF_8));
        stage.until(() -> stage.begun().size() == 1);

        pause();
        stage.passes(ofSeconds(15));
        stage.store().pauses().resume(Stage.QUEUE);
        stage.passes(ofSeconds(15));

        assertThat(stage.deadLetters()).hasSize(1);
        assertThat(stage.broker().waiting(Stage.QUEUE)).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "BLOCK"})
    void a_breaker_is_tested_with_stored_messages_while_the_rest_stays_on_the_broker(Ordering ordering) {
        isBellBroken = true;
        var breaker = new SimulatedBreaker(stage.simulation(), "bell");
        var guarded = subscription().concurrency(4).circuitBreaker(breaker);
        start("one", ordering == Ordering.NONE ? guarded : guarded.ordered(ordering), ofSeconds(1));
        for (int door = 1; door <= 100; door++) stage.publish(new BellPressed("door" + door, door));
        stage.passes(ofSeconds(10));
        int waiting = stage.broker().waiting(Stage.QUEUE);
        int tried = stage.begun().size();

        stage.passes(ofSeconds(45));

        assertThat(stage.begun()).hasSizeGreaterThan(tried + 10);
        assertThat(stage.broker().waiting(Stage.QUEUE)).isEqualTo(waiting).isPositive();
        assertThat(stage.broker().unsettled(Stage.QUEUE)).isZero();
        isBellBroken = false;
        stage.until(() -> stage.opened().size() == 100);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "BLOCK"})
    void stored_messages_that_always_fail_do_not_keep_a_breaker_open(Ordering ordering) {
        var guarded = subscription().circuitBreaker(new SimulatedBreaker(stage.simulation(), "bell"));
        stage.start(
                "one",
                instance -> (ordering == Ordering.NONE ? guarded : guarded.ordered(ordering))
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            if (message.data().time() < 0) throw new IllegalStateException("this bell is broken");
                        })));
        for (int door = 1; door <= 10; door++) stage.publish(new BellPressed("door" + door, -1));
        stage.passes(ofSeconds(10));

        ring(1);
        stage.passes(ofMinutes(2));

        assertThat(stage.opened()).hasSize(1);
    }

    @Test
    void a_breaker_is_tested_with_a_delivery_if_the_store_has_no_message() {
        var breaker = new SimulatedBreaker(stage.simulation(), "bell");
        start("one", subscription().circuitBreaker(breaker), Duration.ZERO);
        stage.passes(ofSeconds(1));
        for (int i = 0; i < 2; i++) breaker.failed(Duration.ZERO, new IllegalStateException("another caller"));
        stage.passes(Duration.ofMillis(100));

        ring(3);

        assertThat(stage.broker().waiting(Stage.QUEUE)).isEqualTo(3);
        stage.until(() -> stage.opened().size() == 3);
    }

    @Test
    void a_stop_moves_deliveries_to_the_store_that_the_broker_has_taken_back_before() {
        var slow = subscription().ordered().concurrency(1);
        var one = start("one", slow, ofSeconds(2));
        ring(10);
        stage.until(() -> stage.begun().size() == 1);
        one.stopConsuming();
        stage.until(one::hasStopped);
        assertThat(inStore()).isZero();
        var two = start("two", slow, ofSeconds(2));
        stage.until(() -> stage.begun().size() == 2);

        two.stopConsuming();

        stage.until(two::hasStopped);
        assertThat(inStore()).isEqualTo(8);
        start("three", slow, Duration.ZERO);
        stage.until(() -> stage.opened().size() == 10 && stage.broker().waiting(Stage.QUEUE) == 0);
        assertThat(times()).isEqualTo(upTo(10));
    }

    @Test
    void a_stop_returns_such_deliveries_if_the_store_refuses_them() {
        var one = start("one", subscription().concurrency(1), ofSeconds(2));
        ring(2);
        stage.until(() -> stage.begun().size() == 1);
        stage.broker().dropConnections();
        stage.passes(ofSeconds(1));
        stage.silence("UnhandledMessages.store");

        one.stopConsuming();

        stage.until(one::hasStopped);
        assertThat(stage.called("UnhandledMessages.store")).isNotEmpty();
        assertThat(stage.broker().unsettled(Stage.QUEUE)).isZero();
        stage.heal();
        start("two", subscription(), Duration.ZERO);
        stage.until(() -> stage.opened().size() == 2);
    }

    /** The length of the pause decides which instance sees its end first. */
    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7, 8})
    void a_short_pause_lets_no_message_overtake_a_redelivered_one(int seconds) {
        redeliverThree(subscription(), ofSeconds(20));
        stage.until(() -> stage.begun().size() == 2);

        pause();
        stage.passes(ofSeconds(seconds));
        stage.store().pauses().resume(Stage.QUEUE);

        stage.until(() -> stage.opened().size() == 3);
        assertThat(times()).isEqualTo(upTo(3));
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 61, 62, 63})
    void a_long_pause_lets_no_message_overtake_a_redelivered_one_that_waits_for_its_turn(int seconds) {
        redeliverThree(subscription().maxPerSecond(1), ofSeconds(5));
        for (int door = 1; door <= 10; door++) stage.publish(new BellPressed("door" + door, 0));
        stage.until(() -> inStore() == 1);

        pause();
        stage.passes(ofSeconds(seconds));
        assertThat(stage.broker().unsettled(Stage.QUEUE)).isZero();
        stage.store().pauses().resume(Stage.QUEUE);

        stage.until(() -> stage.opened().size() == 13);
        assertThat(times()).filteredOn(time -> time > 0).isEqualTo(upTo(3));
    }

    @Test
    void an_outage_lets_no_message_overtake_a_redelivered_one() {
        redeliverThree(subscription(), ofSeconds(20));
        stage.until(() -> stage.begun().size() == 2);

        silenceTheLooks();
        stage.publish(new BellPressed("south", 0));
        stage.passes(ofSeconds(8));
        stage.heal();

        stage.until(() -> stage.opened().size() == 4);
        assertThat(times()).filteredOn(time -> time > 0).isEqualTo(upTo(3));
    }

    @Test
    void a_second_crash_lets_no_message_overtake_a_redelivered_one() {
        var slow = redeliverThree(subscription(), ofMinutes(10));
        stage.until(() -> stage.begun().size() == 2);

        slow.kill();

        stage.until(() -> stage.opened().size() == 3);
        assertThat(times()).isEqualTo(upTo(3));
        stage.passes(ofSeconds(1));
        assertThat(stage.broker().unsettled(Stage.QUEUE)).isZero();
    }

    @Test
    void a_stop_lets_no_message_overtake_a_redelivered_one() {
        var slow = redeliverThree(subscription().maxPerSecond(1), ofSeconds(2));
        stage.until(() -> inStore() == 1);

        slow.stopConsuming();

        stage.until(() -> stage.opened().size() == 3);
        assertThat(times()).isEqualTo(upTo(3));
    }

    @Test
    void a_pool_that_handlers_have_used_up_is_no_outage() {
        startWithAConnectionFor(ofSeconds(40));

        stage.passes(ofSeconds(30));

        assertThat(stage.broker().unsettled(Stage.QUEUE)).isEqualTo(2);
    }

    @Test
    void a_stuck_handler_with_a_connection_does_not_hide_an_outage() {
        startWithAConnectionFor(ofMinutes(10));

        stage.passes(ofMinutes(2));

        assertThat(stage.broker().unsettled(Stage.QUEUE)).isZero();
    }

    /** One handler holds a connection, and the next message gets none. */
    private void startWithAConnectionFor(Duration time) {
        stage.start(
                "one",
                instance -> subscription().ordered().on(BellPressed.class, instance.opens((message, tx) -> {
                    assertThat(tx.connection()).isNotNull();
                    instance.waits(time);
                })));
        ring(1);
        stage.until(() -> stage.begun().size() == 1);
        silenceTheLooks();
        stage.publish(new BellPressed("south", 0));
    }

    /** Hands three messages from a dead instance to a slow one, and returns that. A quick one stands by. */
    private Instance redeliverThree(Subscription subscription, Duration handlerTakes) {
        var dying = start("dying", subscription().ordered(Ordering.SKIP), ofMinutes(10));
        ring(3);
        stage.until(() -> stage.begun().size() == 1);
        var slow = start("slow", subscription.ordered(Ordering.SKIP), handlerTakes);
        stage.passes(ofSeconds(1));
        start("quick", subscription().ordered(Ordering.SKIP), Duration.ZERO);
        stage.passes(ofSeconds(1));
        dying.kill();
        return slow;
    }

    private void silenceTheLooks() {
        stage.silence("Pauses.list");
        stage.silence("Inbox.look");
    }

    /** The first reader wakes without its turn, and the next one waits only until the broker shows no other consumer. */
    @Test
    void a_frozen_reader_that_wakes_into_its_stop_keeps_the_order_of_events_without_links() {
        for (int seed = 1; seed <= 40; seed++) {
            stage = new Stage(seed);
            var handled = new ArrayList<Integer>();
            var subscription = subscription()
                    .concurrency(1)
                    .on(
                            DoorOpened.class,
                            (message, tx) -> handled.add(message.data().time()));
            var one = stage.start("one", instance -> subscription);
            stage.passes(ofSeconds(1));
            stage.start("two", instance -> subscription);
            one.freezes(ofSeconds(20));
            for (int time : upTo(6)) stage.publish(new DoorOpened("north", time));

            one.close();
            stage.until(() -> handled.size() == 6);

            assertThat(handled).as("seed %d", seed).isEqualTo(upTo(6));
        }
    }

    private Instance start(String name, Subscription subscription, Duration handlerTakes) {
        return stage.start(
                name,
                instance -> subscription.on(BellPressed.class, instance.opens((message, tx) -> {
                    instance.waits(handlerTakes);
                    if (isBellBroken) throw new IllegalStateException("the bell is broken");
                })));
    }

    private void ring(int times) {
        for (int time : upTo(times)) stage.publish(new BellPressed("north", time));
    }

    private void pause() {
        stage.store().pauses().pause(Stage.QUEUE, "the door is painted");
    }

    private long inStore() {
        var status = stage.store().retries().status(UnhandledFilter.ALL);
        return status.waiting() + status.underWay() + status.behind();
    }

    private List<Integer> times() {
        return stage.opened().stream().map(DoorOpened::time).toList();
    }

    private static Subscription subscription() {
        return Subscription.of(Stage.QUEUE);
    }

    private static List<Integer> upTo(int last) {
        return IntStream.rangeClosed(1, last).boxed().toList();
    }
}
