package dev.tidings.testkit.contract.store;

import static dev.tidings.internal.store.DeduplicationResult.BLOCKED;
import static dev.tidings.internal.store.DeduplicationResult.UNSEEN;
import static dev.tidings.testkit.contract.store.StoreSteps.begin;
import static dev.tidings.testkit.contract.store.StoreSteps.eventually;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static dev.tidings.testkit.contract.store.UnhandledSteps.failure;
import static dev.tidings.testkit.contract.store.UnhandledSteps.ofSubject;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.deadletter.WaitingMessage;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Rules for blocked subjects: later messages wait behind the first one, and follow it in order. */
interface BlockedSubjectContract {

    StoreFixture fixture();

    @Test
    default void later_messages_of_a_blocked_subject_keep_their_order() throws Exception {
        var steps = new UnhandledSteps(fixture());
        var third = ofSubject("chair", "m3");
        assertThat(steps.waitBehind(ofSubject("chair", "m0")))
                .as("nothing is before it")
                .isFalse();
        steps.store(ofSubject("chair", "m1"), failure(Duration.ZERO));
        assertThat(steps.look(ofSubject("chair", "m2"))).isEqualTo(BLOCKED);
        assertThat(steps.look(ofSubject("table", "m2"))).isEqualTo(UNSEEN);
        assertThat(steps.waitBehind(ofSubject("chair", "m2"))).isTrue();
        assertThat(steps.waitBehind(third)).isTrue();
        assertThat(steps.waitBehind(third)).as("again").isTrue();

        for (var body : List.of("m1", "m2", "m3")) {
            var next = steps.claimOne();
            assertThat(UnhandledSteps.body(next)).isEqualTo(body);
            assertThat(steps.claim()).as("others wait").isEmpty();
            assertThat(steps.settle(next)).isTrue();
        }

        assertThat(steps.look(ofSubject("chair", "m4"))).isEqualTo(UNSEEN);
        assertThat(steps.waitBehind(ofSubject("chair", "m4"))).isFalse();
    }

    /** Both messages can be due if a paused instance reports its failure late. */
    @Test
    default void due_messages_of_one_subject_come_in_turn() throws Exception {
        var steps = new UnhandledSteps(fixture());
        steps.store(ofSubject("chair", "m1"), failure(Duration.ZERO));
        steps.store(ofSubject("chair", "m2"), failure(Duration.ZERO));

        var first = steps.claimOne();
        assertThat(UnhandledSteps.body(first)).isEqualTo("m1");
        assertThat(steps.claim()).as("while the first is under way").isEmpty();
        assertThat(steps.settle(first)).isTrue();
        assertThat(steps.claimedBodies()).containsExactly("m2");
    }

    @Test
    default void a_commit_never_strands_an_arriving_message() throws Exception {
        var steps = new UnhandledSteps(fixture());
        var second = ofSubject("chair", "m2");
        steps.store(ofSubject("chair", "m1"), failure(Duration.ZERO));
        var first = steps.claimOne();
        CompletableFuture<Boolean> waits;
        try (var connection = begin(fixture())) {
            assertThat(steps.returns().settle(connection, first)).isTrue();
            waits = meanwhile(() -> steps.waitBehind(second));
            // The store may block this call until the commit. Otherwise, half a second is enough.
            waits.copy().completeOnTimeout(false, 500, MILLISECONDS).join();
            connection.commit();
        }

        if (waits.join()) assertThat(steps.claimedBodies()).containsExactly("m2");
        else assertThat(steps.look(second)).isEqualTo(UNSEEN);
    }

    /**
     * A store may refuse such a transaction, so that the message comes again. Or it reads the committed state despite
     * the snapshot.
     */
    @Test
    default void an_old_snapshot_strands_no_waiting_message() throws Exception {
        var steps = new UnhandledSteps(fixture());
        steps.store(ofSubject("chair", "m1"), failure(Duration.ZERO));
        var first = steps.claimOne();
        try (var connection = begin(fixture())) {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            fixture().store().inbox().add(connection, List.of(StoreSteps.key())); // takes the snapshot
            assertThat(steps.waitBehind(ofSubject("chair", "m2"))).isTrue();
            try {
                assertThat(steps.returns().settle(connection, first)).isTrue();
                connection.commit();
            } catch (SQLException e) {
                assertThat(DatabaseOutage.isConflict(e))
                        .as("a retry at once would help")
                        .isFalse();
                connection.rollback();
                assertThat(steps.settle(first)).as("it is still claimed").isTrue();
            }
        }

        assertThat(steps.claimedBodies()).containsExactly("m2");
    }

    @Test
    default void a_message_waits_only_within_its_queue_and_subject() throws Exception {
        var steps = new UnhandledSteps(fixture());
        steps.die(UnhandledSteps.ofQueue("another.queue", "chair", "another queue's"));
        steps.die(ofSubject("table", "another subject's"));
        steps.die(new UnhandledMessage(
                UnhandledSteps.incoming(UnhandledSteps.QUEUE, "no order"),
                StoreSteps.key(),
                "contract.happened",
                "chair",
                "c",
                false));
        steps.die(ofSubject("chair", "given up"));
        fixture()
                .store()
                .deadLetters()
                .discard(UnhandledFilter.ALL.ids(Set.of(steps.dead().getLast().id())), "not needed");

        var first = ofSubject("chair", "m1");
        assertThat(steps.look(first)).isEqualTo(UNSEEN);
        assertThat(steps.waitBehind(first)).isFalse();
        steps.store(first, failure(Duration.ZERO));
        assertThat(steps.waitBehind(ofSubject("chair", "m2"))).isTrue();

        var claimed = steps.claimOne();
        assertThat(UnhandledSteps.body(claimed)).isEqualTo("m1");
        assertThat(steps.settle(claimed)).isTrue();
        assertThat(steps.claimedBodies()).containsExactly("m2");
    }

    @Test
    default void only_the_next_message_of_a_subject_is_due() throws Exception {
        var steps = new UnhandledSteps(fixture());
        steps.store(ofSubject("chair", "m1"), failure(Duration.ZERO));
        steps.waitBehind(ofSubject("chair", "m2"));
        steps.waitBehind(ofSubject("chair", "m3"));

        steps.settle(steps.claimOne());

        assertThat(fixture().store().retries().list(UnhandledFilter.ALL, 0, 10))
                .extracting(WaitingMessage::state)
                .containsExactly(WaitingMessage.State.RETRY, WaitingMessage.State.BEHIND);
    }

    @Test
    default void a_discard_leaves_dead_and_delayed_messages_alone() throws Exception {
        var steps = new UnhandledSteps(fixture());
        for (var subject : List.of("chair", "table")) steps.die(ofSubject(subject, subject + " 1"));
        steps.die(ofSubject("chair", "chair 2"));
        steps.store(ofSubject("table", "table 2"), failure(StoreSteps.LONG));
        var letters = steps.dead();

        for (int i = 0; i < 2; i++)
            fixture()
                    .store()
                    .deadLetters()
                    .discard(UnhandledFilter.ALL.ids(Set.of(letters.get(i).id())), "not needed");

        assertThat(steps.deadBodies(UnhandledFilter.ALL)).containsExactly("chair 2");
        assertThat(steps.claim()).isEmpty();
    }

    /** A store may continue its search where the last one ended. It must not skip this message for good. */
    @Test
    default void a_waiting_message_follows_a_late_commit() throws Exception {
        var steps = new UnhandledSteps(fixture());
        steps.store(ofSubject("chair", "m1"), failure(Duration.ZERO));
        steps.waitBehind(ofSubject("chair", "m2"));
        var returns = fixture().store().unhandled().returns();
        var first = steps.claimOne();
        try (var connection = begin(fixture())) {
            assertThat(returns.settle(connection, first)).isTrue();
            var since = Instant.now();
            eventually().until(() -> claims(returns).isEmpty() && Instant.now().isAfter(since.plusSeconds(3)));
            connection.commit();
        }

        eventually().until(() -> claims(returns).size() == 1);
    }

    private static List<Claimed> claims(Returns returns) throws SQLException {
        return returns.claim(UnhandledSteps.QUEUE, 10, 0, StoreSteps.LONG).claims();
    }

    @Test
    default void a_dead_letter_blocks_its_subject() throws Exception {
        var steps = new UnhandledSteps(fixture());
        steps.die(ofSubject("chair", "m1"));

        assertThat(steps.look(ofSubject("chair", "m2"))).isEqualTo(BLOCKED);
        assertThat(steps.waitBehind(ofSubject("chair", "m2"))).isTrue();
        assertThat(steps.claim()).isEmpty();
    }
}
