package dev.tidings.simulation.engines;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.spi.monitoring.TidingsListener;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Idle queues share one query, and no retry comes later for it. All times are simulated. */
class IdleQueuesTest {

    private static final Duration POLL = ofMillis(1_050);

    private final Stage stage = new Stage();

    @Test
    void the_calls_of_an_idle_instance_do_not_depend_on_its_queues() {
        var few = idleCalls(1);

        assertThat(few).containsEntry("DueWork.find", 20).doesNotContainKey("Returns.claim");
        assertThat(idleCalls(40)).isEqualTo(few);
    }

    private static Map<String, Integer> idleCalls(int queues) {
        var stage = new Stage();
        stage.start("one", instance -> ignoring(Stage.QUEUE), builder -> {
            builder.listener(new TidingsListener() {}); // starts the sampler
            for (int i = 1; i < queues; i++) builder.subscribe(ignoring("idle." + i));
        });
        stage.passes(ofMillis(10_500));
        var before = stage.calls();
        stage.passes(ofSeconds(20));
        var calls = new TreeMap<>(stage.calls());
        before.forEach((port, count) -> calls.merge(port, -count, Integer::sum));
        calls.values().removeIf(count -> count == 0);
        return calls;
    }

    private static Subscription ignoring(String queue) {
        return Subscription.of(queue).on(BellPressed.class, (message, tx) -> {});
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 600, 999, 1_000, 1_400, 2_000, 7_300})
    void a_retry_of_an_idle_queue_comes_on_time(int millis) {
        failOnce(ofMillis(millis));

        stage.until(() -> stage.begun().size() == 2);

        assertThat(stage.begun().getLast().at().minus(stage.begun().getFirst().at()))
                .isBetween(ofMillis(millis), ofMillis(millis + 50));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 250, 500, 750})
    void a_message_that_a_person_makes_due_comes_within_a_poll(int millis) {
        failOnce(ofHours(1));
        stage.passes(ofSeconds(10).plusMillis(millis));

        assertThat(timeOfRetryNow()).isLessThan(POLL);
    }

    @Test
    void a_queue_polls_for_itself_while_the_shared_query_fails() {
        failOnce(ofHours(1));
        stage.refuse("DueWork.find", "42501");
        stage.passes(ofSeconds(2));

        assertThat(timeOfRetryNow()).isLessThan(POLL);
    }

    @Test
    void a_queue_stops_polling_after_its_last_retry() {
        failOnce(ofSeconds(3));
        stage.until(() -> stage.opened().size() == 1);
        stage.passes(ofSeconds(3));
        var before = stage.called("Returns.claim");

        stage.passes(ofSeconds(20));

        assertThat(stage.called("Returns.claim")).isEqualTo(before);
    }

    private void failOnce(Duration delay) {
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .retry(Backoff.fixed(delay))
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            if (stage.begun().size() == 1) throw new IllegalStateException("as this test wants it");
                        })));
        stage.passes(ofMillis(5_500));
        stage.publish(new BellPressed("north", 1));
        stage.until(() -> stage.begun().size() == 1);
        stage.passes(ofMillis(10));
    }

    private Duration timeOfRetryNow() {
        var asked = stage.now();
        assertThat(stage.store().retries().retryNow(UnhandledFilter.ALL)).isEqualTo(1);
        stage.until(() -> stage.begun().size() == 2);
        return stage.begun().getLast().at().minus(asked);
    }
}
