package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.Ordering;
import dev.tidings.RetryAfter;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.testkit.crash.CrashSchedule;
import dev.tidings.testkit.crash.TidingsTest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The number and the times of attempts. Only a handler's own failures use up its attempts. */
class AttemptsTest {

    private static final String QUEUE = "bell.queue";
    private static final long UNDISTURBED = 0;

    @EventType("bell.pressed")
    record BellPressed(@Subject(ordered = false) String door, int time) {}

    @EventType("door.opened")
    record DoorOpened(@Subject String door, int time) {}

    private static final List<BellPressed> PRESSED = Stream.of("north", "south", "west")
            .flatMap(door -> Stream.of(new BellPressed(door, 1), new BellPressed(door, 2)))
            .toList();

    enum Kind {
        PLAIN,
        ORDERED,
        SKIPPING,
        BATCHED;

        Subscription with(Backoff backoff) {
            var subscription = Subscription.of(QUEUE).retry(backoff);
            return switch (this) {
                case PLAIN -> subscription;
                case ORDERED -> subscription.ordered();
                case SKIPPING -> subscription.ordered(Ordering.SKIP);
                case BATCHED -> subscription.batched(3);
            };
        }
    }

    private final Map<BellPressed, Integer> calls = new HashMap<>();

    @ParameterizedTest
    @EnumSource
    void an_undisturbed_message_is_handled_once(Kind kind) throws Exception {
        run(kind.with(Backoff.none()), 0, outcome -> {
            assertThat(calls.values()).hasSize(PRESSED.size()).containsOnly(1);
            assertThat(outcome.deadLetters()).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    @Tag("faults")
    void mishaps_do_not_use_up_the_only_attempt(Kind kind) throws Exception {
        TidingsTest.inMemory()
                .lots(5)
                .check(schedule -> schedule.service(tidings -> tidings.types(DoorOpened.class)
                                .subscribe(kind.with(Backoff.none())
                                        .on(BellPressed.class, (message, tx) -> tx.publish(opened(message)))))
                        .arrives(PRESSED.toArray(Record[]::new))
                        .invariant("each door is opened once for each ring", outcome -> {
                            assertThat(outcome.deadLetters()).isEmpty();
                            assertThat(outcome.published(DoorOpened.class)).hasSize(PRESSED.size());
                        }));
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "SKIPPING"})
    void a_failing_handler_gets_the_configured_attempts(Kind kind) throws Exception {
        var thrice = Backoff.fixed(ofSeconds(1)).attempts(3);

        for (var backoff : List.of(thrice, thrice.immediately(1), thrice.immediately(2), thrice.immediately(9))) {
            calls.clear();
            run(kind.with(backoff), Integer.MAX_VALUE, outcome -> {
                assertThat(calls.values()).hasSize(PRESSED.size()).containsOnly(3);
                assertThat(outcome.deadLetters())
                        .hasSize(PRESSED.size())
                        .allMatch(letter -> letter.attempts() == 3)
                        .allMatch(letter -> letter.failure().reason().equals("handler-failed"))
                        .allMatch(letter -> letter.failure().detail().equals("the bell is broken"));
            });
        }
    }

    @Test
    void a_message_that_waits_behind_a_dead_letter_is_not_lost() throws Exception {
        run(Kind.ORDERED.with(Backoff.none()), Integer.MAX_VALUE, outcome -> {
            assertThat(calls.keySet()).extracting(BellPressed::time).containsExactly(1, 1, 1);
            assertThat(outcome.deadLetters()).hasSize(3);
        });
    }

    @Test
    void a_failed_message_returns_after_its_delay() throws Exception {
        assertThat(waited(Subscription.of(QUEUE).retry(Backoff.fixed(ofSeconds(10)))))
                .isBetween(ofSeconds(10), ofSeconds(12));
    }

    @Test
    void a_short_delay_is_not_rounded_up() throws Exception {
        assertThat(waited(Subscription.of(QUEUE).retry(Backoff.fixed(ofMillis(50)))))
                .isBetween(ofMillis(50), ofMillis(70));
    }

    @Test
    void an_immediate_retry_does_not_wait() throws Exception {
        assertThat(waited(Subscription.of(QUEUE)
                        .retry(Backoff.fixed(Duration.ofHours(1)).immediately(1))))
                .isLessThan(ofMillis(400));
    }

    @Test
    void a_handlers_retry_time_is_respected() throws Exception {
        assertThat(waited(Subscription.of(QUEUE), new RetryAfter(Duration.ofMinutes(3))))
                .isBetween(Duration.ofMinutes(3), Duration.ofMinutes(3).plusSeconds(2));
    }

    private void run(Subscription subscription, int failing, CrashSchedule.Holds holds) throws Exception {
        TidingsTest.inMemory()
                .replay(
                        UNDISTURBED,
                        schedule -> schedule.service(tidings -> tidings.types(DoorOpened.class)
                                        .subscribe(subscription.on(BellPressed.class, (message, tx) -> {
                                            if (calls.merge(message.data(), 1, Integer::sum) <= failing)
                                                throw new IllegalStateException("the bell is broken");
                                            tx.publish(opened(message));
                                        })))
                                .arrives(PRESSED.toArray(Record[]::new))
                                .invariant("as it was said", holds));
    }

    private static Duration waited(Subscription subscription) throws Exception {
        return waited(subscription, new IllegalStateException("not yet"));
    }

    /** Returns the time between a message that succeeds at once and one that fails once. */
    private static Duration waited(Subscription subscription, RuntimeException failure) throws Exception {
        var waited = new HashSet<Duration>();
        Set<String> failed = new HashSet<>();
        TidingsTest.inMemory()
                .replay(
                        UNDISTURBED,
                        schedule -> schedule.service(tidings -> tidings.types(DoorOpened.class)
                                        .subscribe(subscription.on(BellPressed.class, (message, tx) -> {
                                            if (message.data().time() == 2 && failed.add(message.id())) throw failure;
                                            tx.publish(opened(message));
                                        })))
                                .arrives(new BellPressed("north", 1), new BellPressed("south", 2))
                                .invariant("both are opened", outcome -> {
                                    assertThat(outcome.messages()).hasSize(2);
                                    waited.add(Duration.between(
                                            outcome.messages().get(0).time(),
                                            outcome.messages().get(1).time()));
                                }));
        assertThat(waited).hasSize(1);
        return waited.iterator().next();
    }

    private static DoorOpened opened(Message<BellPressed> message) {
        return new DoorOpened(message.data().door(), message.data().time());
    }
}
