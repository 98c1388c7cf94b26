package dev.tidings.simulation.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.MessageHandler;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.DoorOpened;
import dev.tidings.simulation.engines.Stage.Instance;
import dev.tidings.simulation.engines.Stage.IsOpen;
import dev.tidings.simulation.engines.Stage.Open;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How duplicates are detected, and what happens only once. */
class OnceTest {

    private static final BellPressed NORTH = new BellPressed("north", 1);

    private final Stage stage = new Stage();
    private boolean broken = true;

    @Test
    void a_redelivered_message_is_claimed_before_it_runs() {
        var one = start((message, tx) -> {});
        var again = new ArrayList<Integer>();
        var slow = stage.start(
                "two",
                instance -> subscription().on(BellPressed.class, instance.opens((message, tx) -> {
                    again.add(stage.called("UnhandledMessages.begin").size());
                    instance.waits(ofSeconds(5));
                })));
        one.kill();
        stage.publish(NORTH);
        stage.until(() -> stage.begun().size() == 1);

        slow.kill();
        slow.start();

        stage.until(() -> stage.opened().size() == 1);
        assertThat(again).containsExactly(0, 1);
        assertThat(stage.broker().unsettled(Stage.QUEUE)).isZero();
        stage.passes(ofMinutes(2));
        assertThat(stage.begun()).hasSize(2);
    }

    /** The other copies wait behind the first one. */
    @Test
    void only_one_of_several_concurrent_copies_is_handled() {
        stage.start(
                "one",
                instance -> subscription()
                        .on(BellPressed.class, instance.opens((message, tx) -> instance.waits(ofMillis(10)))));
        var copied = PublishOptions.none().id("copied").time(stage.time());

        for (int copy = 0; copy < 5; copy++) stage.publish(NORTH, copied);

        stage.until(() -> stage.opened().size() == 1);
        stage.passes(ofMinutes(1));
        assertThat(stage.begun()).hasSize(1);
        assertThat(stage.broker().unsettled(Stage.QUEUE)).isZero();
    }

    @Test
    void a_copy_of_a_waiting_message_has_no_effect() {
        start((message, tx) -> {
            if (stage.begun().size() == 1) throw new IllegalStateException("the bell is broken");
        });
        var copied = PublishOptions.none().id("copied").time(stage.time());
        stage.publish(NORTH, copied);
        stage.passes(ofMillis(100));

        stage.publish(NORTH, copied);

        stage.until(() -> stage.opened().size() == 1);
        stage.passes(ofMinutes(1));
        assertThat(stage.begun()).hasSize(2);
    }

    /**
     * The first instance lost its connection, so that the second one got the message, too. The claim of the second one
     * outlives its death.
     */
    @Test
    void a_returning_message_is_dropped_after_its_copy_succeeded() throws Exception {
        var one = stage.start("one", this::takesFiveSeconds, builder -> builder.drainTimeout(ofMinutes(1)));
        stage.publish(NORTH);
        stage.until(() -> stage.begun().size() == 1);
        var two = stage.start("two", this::takesFiveSeconds);
        one.stopConsuming();
        stage.passes(ofSeconds(1));
        stage.broker().dropConnections();
        stage.until(() -> stage.begun().size() == 2);

        two.kill();
        two.start();

        stage.passes(ofMinutes(1));
        var status = stage.store().retries().status(UnhandledFilter.ALL);
        assertThat(status.waiting() + status.underWay()).isZero();
        assertThat(stage.begun()).extracting(Stage.Begun::instance).containsExactly("one", "two");
        assertThat(stage.opened()).hasSize(1);
        assertThat(stage.deadLetters()).isEmpty();
    }

    private Subscription takesFiveSeconds(Instance instance) {
        return subscription().on(BellPressed.class, instance.opens((message, tx) -> instance.waits(ofSeconds(5))));
    }

    @Test
    void an_edit_into_a_handled_message_is_dropped() throws Exception {
        start((message, tx) -> {});
        stage.publish("nothing that has a meaning".getBytes(UTF_8));
        stage.publish(NORTH, PublishOptions.none().id("north"));
        stage.until(() -> stage.deadLetters().size() == 1 && stage.opened().size() == 1);

        stage.store().deadLetters().replay(stage.deadLetters().getFirst().id(), "north".getBytes(UTF_8));

        stage.until(() -> stage.deadLetters().isEmpty());
        stage.passes(ofMinutes(2));
        assertThat(stage.begun()).hasSize(1);
        assertThat(stage.deadLetters()).isEmpty();
    }

    @Test
    void an_edit_into_an_unhandled_message_takes_effect() throws Exception {
        stage.start(
                "one",
                instance -> subscription().retry(Backoff.none()).on(BellPressed.class, instance.opens((message, tx) -> {
                    if (broken) throw new IllegalStateException("the bell is broken");
                })));
        stage.publish("nothing that has a meaning".getBytes(UTF_8));
        stage.publish(NORTH, PublishOptions.none().id("north"));
        stage.until(() -> stage.deadLetters().size() == 2);
        broken = false;
        var unreadable = stage.deadLetters().stream()
                .filter(each -> each.failure().reason().equals("malformed"))
                .findFirst()
                .orElseThrow();

        stage.store().deadLetters().replay(unreadable.id(), "north".getBytes(UTF_8));

        stage.until(() -> stage.opened().size() == 1);
        assertThat(stage.begun()).hasSize(2);
    }

    @Test
    void scheduling_a_taken_id_fails_only_that_message() {
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .retry(Backoff.none())
                        .concurrency(1)
                        .on(BellPressed.class, instance.opens((message, tx) -> {
                            if (message.data().door().equals("west")) return;
                            tx.schedule(
                                    stage.time().plus(ofHours(24)),
                                    new DoorOpened("reminder", 1),
                                    PublishOptions.none().id("reminder"));
                        })));

        stage.publish(new BellPressed("north", 1), new BellPressed("south", 2), new BellPressed("west", 3));

        stage.until(() -> stage.begun().size() == 3);
        stage.until(() -> stage.broker().unsettled(Stage.QUEUE) == 0);
        assertThat(stage.deadLetters())
                .singleElement()
                .satisfies(dead -> assertThat(dead.failure().detail()).contains("scheduled already"));
    }

    @Test
    void at_least_once_a_copy_is_handled_again() {
        stage.start(
                "one",
                instance -> subscription().atLeastOnce().on(BellPressed.class, instance.opens((message, tx) -> {})));
        var copied = PublishOptions.none().id("copied").time(stage.time());

        stage.publish(NORTH, copied);
        stage.publish(NORTH, copied);

        stage.until(() -> stage.opened().size() == 2);
        stage.passes(ofSeconds(1));
        assertThat(stage.broker().unsettled(Stage.QUEUE)).isZero();
        assertThat(stage.called("Inbox.look")).isEmpty();
        assertThat(stage.called("Inbox.add")).isEmpty();
    }

    @Test
    void a_framework_can_wrap_a_handler() {
        var around = new ArrayList<String>();
        stage.start(
                "one",
                instance -> subscription()
                        .on(BellPressed.class, instance.opens((message, tx) -> around.add("handled")))
                        .around(handler -> wrapped(handler, around)));

        stage.publish(NORTH);

        stage.until(() -> stage.opened().size() == 1);
        assertThat(around).containsExactly("before", "handled", "after");
    }

    @SuppressWarnings("unchecked") // the only handler
    private static MessageHandler<BellPressed> wrapped(MessageHandler<?> handler, List<String> around) {
        return (message, tx) -> {
            around.add("before");
            ((MessageHandler<BellPressed>) handler).on(message, tx);
            around.add("after");
        };
    }

    @Test
    void concurrent_messages_share_an_inbox_lookup() {
        stage.start(
                "one",
                instance -> subscription().concurrency(16).on(BellPressed.class, instance.opens((message, tx) -> {})));

        for (int time = 1; time <= 16; time++) stage.publish(new BellPressed("door", time));

        stage.until(() -> stage.opened().size() == 16);
        assertThat(stage.called("Inbox.look").size()).isLessThan(16);
    }

    @Test
    void a_message_older_than_the_inbox_is_parked() {
        start((message, tx) -> {});
        var reachesBackTo = stage.time().minus(ofDays(7));
        stage.publish(NORTH);
        stage.passes(ofMinutes(2));

        stage.publish(new BellPressed("north", 2), at(reachesBackTo.minusSeconds(1)));
        stage.publish(new BellPressed("north", 3), at(reachesBackTo.plusSeconds(1)));

        stage.until(() -> stage.deadLetters().size() == 1 && stage.opened().size() == 2);
        assertThat(stage.deadLetters().getFirst().failure().reason()).isEqualTo("too-old-to-deduplicate");
        assertThat(stage.begun()).extracting(each -> each.bell().time()).containsExactly(1, 3);
    }

    @Test
    void an_edit_into_another_message_is_refused() throws Exception {
        stage.start(
                "one",
                instance -> subscription().ordered().on(BellPressed.class, instance.opens((message, tx) -> {
                    if (message.data().equals(NORTH)) throw new IllegalStateException("the bell is broken");
                })));
        stage.publish(NORTH, PublishOptions.none().id("north"));
        stage.publish(new BellPressed("south", 1), PublishOptions.none().id("south"));
        stage.until(() -> stage.deadLetters().size() == 1 && stage.opened().size() == 1);

        stage.store().deadLetters().replay(stage.deadLetters().getFirst().id(), "south".getBytes(UTF_8));

        stage.until(() -> stage.deadLetters().size() == 1
                && stage.deadLetters().getFirst().failure().reason().equals("invalid-envelope"));
        assertThat(stage.deadLetters().getFirst().failure().detail())
                .startsWith("the stored body has another id, source or time");
        assertThat(stage.begun()).hasSize(3);
    }

    @Test
    void a_blocking_message_cannot_change_its_subject() throws Exception {
        stage.start(
                "one",
                instance -> subscription().ordered().on(BellPressed.class, instance.opens((message, tx) -> {
                    if (broken) throw new IllegalStateException("the bell is broken");
                })));
        var same = PublishOptions.none().id("north").time(stage.time());
        stage.publish(NORTH, same);
        stage.until(() -> stage.deadLetters().size() == 1);
        broken = false;

        stage.publish(new BellPressed("south", 1), same); // the format returns this version from now on
        stage.store().deadLetters().replay(stage.deadLetters().getFirst().id());

        stage.until(() -> stage.deadLetters().size() == 1
                && stage.deadLetters().getFirst().failure().reason().equals("invalid-envelope"));
        assertThat(stage.deadLetters().getFirst().failure().detail()).contains("another subject");
        assertThat(stage.opened()).isEmpty();
    }

    @Test
    void an_intent_commits_before_the_handler_runs() {
        var intended = new ArrayList<List<Stage.DoorOpened>>();
        stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE)
                        .retry(Backoff.fixed(ofSeconds(1)).attempts(2))
                        .answerWithIntent(
                                Open.class,
                                (message, tx) -> tx.publish(new Stage.DoorOpened("intended", 0)),
                                (message, tx) -> {
                                    intended.add(List.copyOf(stage.opened()));
                                    tx.publish(
                                            new Stage.DoorOpened(message.data().door(), 1));
                                    if (intended.size() == 1) throw new IllegalStateException("the bell is broken");
                                    return new IsOpen(message.data().door());
                                }));

        stage.send(new Open("north"));

        stage.until(() -> stage.opened().stream().anyMatch(each -> each.door().equals("north")));
        assertThat(intended.getFirst()).extracting(Stage.DoorOpened::door).containsExactly("intended");
        assertThat(stage.opened()).hasSize(3);
    }

    private static PublishOptions at(Instant time) {
        return PublishOptions.none().time(time);
    }

    private Instance start(MessageHandler<BellPressed> work) {
        return stage.start("one", instance -> subscription().on(BellPressed.class, instance.opens(work)));
    }

    private static Subscription subscription() {
        return Subscription.of(Stage.QUEUE).retry(Backoff.fixed(ofSeconds(10)).attempts(2));
    }
}
