package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.LONG;
import static dev.tidings.testkit.contract.store.StoreSteps.SHORT;
import static dev.tidings.testkit.contract.store.StoreSteps.eventually;
import static dev.tidings.testkit.contract.store.StoreSteps.publish;
import static dev.tidings.testkit.contract.store.StoreSteps.text;
import static dev.tidings.testkit.contract.store.StoreSteps.texts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.OutboxView.HeldBack;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules for outbox rows that the relay could not publish. */
interface HoldingContract {

    /** The longest time for which a relay holds a row. */
    Duration A_MINUTE = Duration.ofMinutes(1);

    StoreFixture fixture();

    @Test
    default void a_held_row_returns_first_when_it_is_due() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two", "three");
        var rows = relay.all();
        var two = rows.get(1);
        var everything =
                relay.position("ada", rows.getLast().id(), two.id(), rows.get(0).id());

        relay.hold(two, LONG, "refused");

        assertThat(texts(relay.claim(everything).rows())).containsExactly("one");
        relay.hold(two, SHORT, "refused");
        eventually().until(() -> texts(relay.claim(everything).rows()).equals(List.of("two", "one")));
        assertThat(relay.claim(everything).rows())
                .extracting(OutboxRecord::attempts)
                .containsExactly(2, 0);
    }

    @Test
    default void each_hold_counts_as_an_attempt() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one");
        var row = relay.all().getFirst();

        relay.hold(row, Duration.ZERO, "refused");
        relay.hold(row, Duration.ZERO, "refused again");

        assertThat(relay.all()).extracting(OutboxRecord::attempts).containsExactly(2);
    }

    @Test
    default void a_row_names_its_last_held_predecessor() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        var neighbour = subjectOfTheSameLane("ada");
        publish(fixture(), "ada", "one", "two", "three", "four");
        publish(fixture(), neighbour, "other");
        var rows = relay.claim(relay.position("ada", 0)).rows();
        assertThat(rows).as("nothing is held").allMatch(row -> row.behind() == null);

        relay.hold(rows.get(0), LONG, "refused");
        relay.hold(rows.get(1), LONG, "refused");
        relay.hold(rows.get(3), LONG, "refused");

        assertThat(relay.claim(relay.position("ada", 0)).rows())
                .extracting(row -> text(row) + " behind " + row.behind())
                .containsExactly("three behind " + rows.get(1).id(), "other behind null");
    }

    @Test
    default void a_due_predecessor_is_still_named() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two");
        var one = relay.all().getFirst();

        relay.hold(one, Duration.ZERO, "refused");

        assertThat(relay.all())
                .extracting(row -> text(row) + " behind " + row.behind())
                .containsExactly("one behind null", "two behind " + one.id());
    }

    @Test
    default void removing_a_held_row_frees_the_next_ones() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two", "three");
        publish(fixture(), subjectOfTheSameLane("ada"), "another's");
        var rows = relay.claim(relay.position("ada", 0)).rows();
        relay.hold(rows.get(0), Duration.ZERO, "refused");
        relay.holdBehind(rows.get(1), rows.get(2));
        relay.hold(rows.get(3), LONG, "forbidden");
        var tried = relay.all();
        assertThat(texts(tried)).containsExactly("one");

        relay.remove(tried.getFirst());

        assertThat(texts(relay.all())).containsExactly("two", "three");
    }

    @Test
    default void a_freed_subject_drains_in_doubling_batches() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", UnhandledSteps.bodies(20));
        var rows = relay.all();
        relay.hold(rows.getFirst(), Duration.ZERO, "refused");
        relay.holdBehind(rows.subList(1, 20).toArray(OutboxRecord[]::new));

        for (int expected : new int[] {1, 2, 4, 8, 5}) {
            var due = relay.all();
            assertThat(due).hasSize(expected).allMatch(OutboxRecord::held);
            relay.remove(due.toArray(OutboxRecord[]::new));
        }

        assertThat(relay.all()).isEmpty();
    }

    @Test
    default void waiting_behind_a_row_is_not_an_attempt() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two");
        var rows = relay.all();
        relay.hold(rows.get(0), Duration.ZERO, "refused");
        relay.holdBehind(rows.get(1));

        relay.remove(relay.all().getFirst());

        assertThat(relay.all()).singleElement().satisfies(row -> {
            assertThat(row.attempts()).isZero();
            assertThat(row.held()).isTrue();
        });
    }

    @Test
    default void a_given_up_row_stays_and_blocks_no_others() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two", "three");
        var rows = relay.all();
        relay.holdBehind(rows.get(1), rows.get(2));

        relay.giveUp(rows.get(0));
        relay.freeStranded();

        var due = relay.all();
        assertThat(texts(due)).containsExactly("two", "three");
        assertThat(due.getFirst().behind()).isNull();
        assertThat(fixture().store().outboxView().status().held())
                .contains(new HeldBack("contract.happened", "given up", 1, true));
    }

    @Test
    default void one_row_is_retried_for_each_reason() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        var rows = ofManySubjects(relay, 4);

        relay.holdTogether("no queue", rows.get(0), rows.get(1), rows.get(2));
        relay.holdTogether("forbidden", rows.get(3));

        assertThat(texts(relay.all())).containsExactly("0", "3");
    }

    @Test
    default void reasons_that_differ_in_numbers_are_equal() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        var rows = ofManySubjects(relay, 2);

        relay.hold(rows.get(0), A_MINUTE, "message size 900 is too large");
        relay.hold(rows.get(1), A_MINUTE, "message size 1024 is too large");

        relay.giveUp(rows.get(0));

        assertThat(texts(relay.all())).containsExactly("1");
    }

    @Test
    default void a_new_reason_lets_the_next_row_try() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        var rows = ofManySubjects(relay, 6);
        relay.holdTogether("no queue", rows.toArray(OutboxRecord[]::new));
        relay.holdTogether("the queue is full", rows.subList(0, 4).toArray(OutboxRecord[]::new));
        assertThat(texts(relay.all())).containsExactly("0");

        relay.freeStranded();

        assertThat(texts(relay.all())).containsExactly("0", "4");
    }

    @Test
    default void held_rows_leave_half_the_bytes_to_new_rows() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", UnhandledSteps.bodies(20));
        for (var row : relay.all()) relay.hold(row, Duration.ZERO, "refused " + (char) ('a' + row.id() % 20));
        var other = StoreSteps.subjectOfAnotherLane("ada");
        publish(fixture(), other, "new");

        var rows = relay.claim(new OutboxRecords.Limit(100, 10), relay.position("ada", 0), relay.position(other, 0))
                .rows();

        assertThat(texts(rows)).contains("new").hasSizeGreaterThan(1);
    }

    @Test
    default void removing_a_row_frees_others_with_its_reason() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        var rows = ofManySubjects(relay, 9);
        relay.holdTogether("no queue", rows.subList(0, 8).toArray(OutboxRecord[]::new));
        relay.hold(rows.get(8), LONG, "forbidden");

        for (int expected : new int[] {1, 2, 4, 1}) {
            var due = relay.all();
            assertThat(due).hasSize(expected);
            relay.remove(due.toArray(OutboxRecord[]::new));
        }

        assertThat(relay.all()).isEmpty();
    }

    @Test
    default void giving_up_a_row_frees_others_with_its_reason() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        var rows = ofManySubjects(relay, 3);
        relay.holdTogether("no queue", rows.toArray(OutboxRecord[]::new));

        relay.giveUp(rows.getFirst());

        assertThat(texts(relay.all())).containsExactly("1", "2");
    }

    /** Publishes rows of one lane. Each has its own subject, and its number as body. */
    private List<OutboxRecord> ofManySubjects(Claimant relay, int count) throws Exception {
        var subjects = Stream.iterate("ada", HoldingContract::subjectOfTheSameLane)
                .limit(count)
                .toList();
        for (int i = 0; i < count; i++) publish(fixture(), subjects.get(i), String.valueOf(i));
        return relay.all();
    }

    @Test
    default void rows_stranded_without_a_predecessor_are_found() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        var other = StoreSteps.subjectOfAnotherLane("ada");
        publish(fixture(), "ada", "one", "two");
        publish(fixture(), other, "1", "2");
        var rows = relay.claim(relay.position("ada", 0)).rows();
        var others = relay.claim(relay.position(other, 0)).rows();
        relay.holdBehind(rows.get(0), rows.get(1));
        relay.hold(others.get(0), A_MINUTE, "refused");
        relay.holdBehind(others.get(1));
        assertThat(relay.all()).isEmpty();

        relay.freeStranded();

        assertThat(texts(relay.all()))
                .as("only the first row of a subject without held rows")
                .containsExactly("one");
    }

    @Test
    default void each_lane_gets_its_share_of_a_full_claim() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        var other = StoreSteps.subjectOfAnotherLane("ada");
        publish(fixture(), "ada", UnhandledSteps.bodies(20));
        publish(fixture(), other, "1", "2");
        var limit = new OutboxRecords.Limit(6, 100_000);

        var fresh = relay.claim(limit, relay.position("ada", 0), relay.position(other, 0))
                .rows();
        assertThat(texts(fresh)).hasSize(6).containsSubsequence("1", "2");

        for (var row : relay.all()) relay.hold(row, Duration.ZERO, "refused");
        var due = relay.claim(limit, relay.position("ada", 0), relay.position(other, 0))
                .rows();
        assertThat(texts(due)).hasSize(6).containsSubsequence("1", "2");
    }

    @Test
    default void the_view_shows_held_rows_with_their_reasons() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two", "three", "four");
        var rows = relay.all();

        relay.hold(rows.get(0), LONG, "refused");
        relay.holdBehind(rows.get(1), rows.get(2));

        var status = fixture().store().outboxView().status();
        assertThat(status.pending()).isEqualTo(4);
        assertThat(status.held())
                .containsExactly(
                        new HeldBack("contract.happened", "behind", 2, false),
                        new HeldBack("contract.happened", "refused", 1, false));
    }

    @Test
    default void the_view_ignores_the_age_of_given_up_rows() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one");

        relay.giveUp(relay.all().getFirst());

        var status = fixture().store().outboxView().status();
        assertThat(status.pending()).isEqualTo(1);
        assertThat(status.oldest()).isNull();
    }

    @Test
    default void the_view_shows_at_most_a_hundred_kinds() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", UnhandledSteps.bodies(101));
        for (var row : relay.all()) relay.hold(row, LONG, "no " + text(row));

        var held = fixture().store().outboxView().status().held();

        assertThat(held).hasSize(100).extracting(HeldBack::reason).isSorted();
    }

    private static String subjectOfTheSameLane(String subject) {
        return Stream.iterate(1, i -> i + 1)
                .map(i -> subject + i)
                .filter(other -> StoreSteps.lane(other) == StoreSteps.lane(subject))
                .findFirst()
                .orElseThrow();
    }
}
