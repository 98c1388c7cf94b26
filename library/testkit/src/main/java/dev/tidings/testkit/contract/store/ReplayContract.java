package dev.tidings.testkit.contract.store;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static dev.tidings.testkit.contract.store.StoreSteps.eventually;
import static dev.tidings.testkit.contract.store.StoreSteps.key;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static dev.tidings.testkit.contract.store.UnhandledSteps.failure;
import static dev.tidings.testkit.contract.store.UnhandledSteps.message;
import static dev.tidings.testkit.contract.store.UnhandledSteps.ofSubject;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.WaitingMessage;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Rules for replaying dead letters: a replayed message starts like a new one, and none is lost. */
interface ReplayContract {

    /** Enough dead letters to keep a replay running while a case interferes with it. */
    int MANY = 200;

    StoreFixture fixture();

    private DeadLetters letters() {
        return fixture().store().deadLetters();
    }

    private UnhandledSteps steps() {
        return new UnhandledSteps(fixture());
    }

    @Test
    default void a_replayed_message_starts_like_a_new_one() throws Exception {
        var sent = message("again");
        steps().die(sent);
        steps().die("another");
        var id = steps().dead().getFirst().id();

        assertThat(letters().replay(id)).isTrue();

        assertThat(steps().deadBodies(ALL)).containsExactly("another");
        var claim = steps().claimOne();
        assertThat(claim.id()).isEqualTo(id);
        assertThat(claim.message().key()).isEqualTo(sent.key());
        assertThat(claim.attempts()).isEqualTo(1);
        assertThat(claim.suspectedPoison()).isFalse();
        assertThat(fixture().store().retries().list(ALL, 0, 10))
                .extracting(WaitingMessage::state)
                .containsExactly(WaitingMessage.State.UNDER_WAY);
    }

    @Test
    default void a_failed_replay_returns_to_its_dead_letter() throws Exception {
        steps().die("hopeless");
        var before = steps().dead().getFirst();
        letters().replay(before.id());
        steps().fail(steps().claimOne(), null);
        letters().replay(ALL, ReplayPace.DEFAULT);
        steps().fail(steps().claimOne(), null);

        var after = steps().dead().getFirst();

        assertThat(after.id()).isEqualTo(before.id());
        assertThat(after.replays()).isEqualTo(2);
        assertThat(after.failure().first()).isEqualTo(before.failure().first());
        assertThat(after.failure().last()).isAfterOrEqualTo(before.failure().last());
    }

    @Test
    default void a_successful_replay_removes_the_dead_letter() throws Exception {
        steps().die("mended");
        var id = steps().dead().getFirst().id();
        letters().replay(id);

        assertThat(steps().settle(steps().claimOne())).isTrue();

        assertThat(letters().find(id)).isEmpty();
        assertThat(letters().replay(id)).isFalse();
    }

    @Test
    default void later_messages_follow_a_successful_replay() throws Exception {
        steps().die(ofSubject("ada", "first"));
        assertThat(steps().waitBehind(ofSubject("ada", "second"))).isTrue();
        letters().replay(ALL, ReplayPace.DEFAULT);

        var first = steps().claimOne();
        assertThat(UnhandledSteps.body(first)).isEqualTo("first");
        assertThat(steps().claim()).isEmpty();
        steps().settle(first);

        assertThat(steps().claimedBodies()).containsExactly("second");
    }

    @Test
    default void a_replay_takes_only_matching_dead_letters() throws Exception {
        steps().die("a", "b");
        steps().die(message(key(), "contract.ended", null, "c"));

        var replayed = letters().replay(ALL.type("contract.happened"), ReplayPace.DEFAULT);

        assertThat(replayed).isEqualTo(new DeadLetters.Replayed(2, 0, false));
        assertThat(steps().deadBodies(ALL)).containsExactly("c");
        assertThat(steps().claimedBodies()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    default void an_interrupted_replay_loses_nothing_and_can_continue() throws Exception {
        steps().die(UnhandledSteps.bodies(MANY));
        var replaying = Thread.ofPlatform().unstarted(() -> {
            try {
                letters().replay(ALL, ReplayPace.DEFAULT.perSecond(1));
            } catch (Exception e) {
                // the case interrupts the replay
            }
        });
        replaying.start();
        eventually().until(() -> letters().count(ALL) < MANY);
        replaying.interrupt();
        replaying.join();

        long left = letters().count(ALL);
        assertThat(left).isBetween(1L, MANY - 1L);
        assertThat(letters().replay(ALL, ReplayPace.DEFAULT).count()).isEqualTo(left);
        assertThat(steps().claimedBodies()).containsExactlyInAnyOrder(UnhandledSteps.bodies(MANY));
    }

    @Test
    default void a_replay_ignores_dead_letters_added_meanwhile() throws Exception {
        steps().die(UnhandledSteps.bodies(20));
        steps().store(message("was there"), failure(StoreSteps.LONG));
        var retries = fixture().store().retries();
        var wasThere = retries.list(ALL, 0, 1).getFirst().id();
        var replaying = meanwhile(() -> letters().replay(ALL, ReplayPace.DEFAULT.perSecond(20)));
        eventually().until(() -> letters().count(ALL) < 20);

        steps().die("came");
        retries.cancel(ALL.ids(Set.of(wasThere)), "it dies");

        assertThat(replaying.join().count()).isEqualTo(20);
        assertThat(steps().deadBodies(ALL)).containsExactly("was there", "came");
    }

    @Test
    default void a_replay_keeps_to_its_rate() throws Exception {
        steps().die(UnhandledSteps.bodies(12));
        long began = System.nanoTime();

        letters().replay(ALL, ReplayPace.DEFAULT.perSecond(20));

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(400));
    }

    @Test
    default void a_replay_stops_when_too_many_have_failed_again() throws Exception {
        steps().die(UnhandledSteps.bodies(MANY));
        var replaying = meanwhile(
                () -> letters().replay(ALL, ReplayPace.DEFAULT.perSecond(20).stopAbove(0.5)));
        while (!replaying.isDone()) for (var claim : steps().claim()) steps().fail(claim, StoreSteps.LONG);

        var replayed = replaying.join();

        assertThat(replayed.stopped()).isTrue();
        assertThat(replayed.count()).isLessThan(MANY);
        assertThat(replayed.failedAgain()).isGreaterThan(replayed.count() / 2);
        assertThat(letters().count(ALL)).isEqualTo(MANY - replayed.count());
    }

    @Test
    default void an_edited_replay_keeps_the_original_body() throws Exception {
        steps().die("wrong");
        var id = steps().dead().getFirst().id();
        assertThat(letters().find(id).orElseThrow().current()).asString(UTF_8).isEqualTo("wrong");

        assertThat(letters().replay(id, "right".getBytes(UTF_8))).isTrue();

        var claim = steps().claimOne();
        assertThat(UnhandledSteps.body(claim)).isEqualTo("right");
        steps().fail(claim, null);
        var content = letters().find(id).orElseThrow();
        assertThat(content.body()).asString(UTF_8).isEqualTo("wrong");
        assertThat(content.edited()).asString(UTF_8).isEqualTo("right");
        assertThat(content.current()).asString(UTF_8).isEqualTo("right");
    }

    @Test
    default void an_edit_stays_until_the_next_edit() throws Exception {
        steps().die("wrong");
        var id = steps().dead().getFirst().id();
        letters().replay(id, "better".getBytes(UTF_8));
        steps().fail(steps().claimOne(), null);

        letters().replay(id);
        var unchanged = steps().claimOne();
        assertThat(UnhandledSteps.body(unchanged)).isEqualTo("better");
        steps().fail(unchanged, null);
        letters().replay(id, "right".getBytes(UTF_8));

        assertThat(steps().claimedBodies()).containsExactly("right");
    }

    @Test
    default void only_dead_letters_can_be_replayed() throws Exception {
        steps().die("discarded");
        steps().store(message("waiting"), failure(StoreSteps.LONG));
        var id = steps().dead().getFirst().id();
        letters().discard(ALL, "not needed");

        assertThat(letters().replay(id)).isFalse();
        assertThat(letters().replay(id, new byte[0])).isFalse();
        assertThat(letters().replay(id + 1)).isFalse();
        assertThat(letters().replay(4711)).isFalse();
        assertThat(steps().claim()).isEmpty();
    }
}
