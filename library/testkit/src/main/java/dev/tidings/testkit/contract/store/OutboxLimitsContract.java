package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.publish;
import static dev.tidings.testkit.contract.store.StoreSteps.texts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords.Limit;
import dev.tidings.internal.store.OutboxRecords.Sweep;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Rules for the limits of one claim, and for the order of rows when not all fit. */
interface OutboxLimitsContract {

    StoreFixture fixture();

    @Test
    default void a_claim_respects_the_row_limit() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two", "three");

        var claim = relay.claim(new Limit(2, 1_000), relay.position("ada", 0));

        assertThat(texts(claim.rows())).containsExactly("one", "two");
        assertThat(claim.complete()).as("nothing was asked for by id").isTrue();
    }

    @Test
    default void the_row_limit_applies_to_all_lanes_together() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        var other = StoreSteps.subjectOfAnotherLane("ada");
        publish(fixture(), "ada", "one", "two", "three");
        publish(fixture(), other, "1", "2", "3");
        var limit = new Limit(2, 1_000);
        var last = relay.all().stream().mapToLong(OutboxRecord::id).max().orElseThrow();
        var sweep = new Sweep(0, last);

        assertThat(relay.claim(limit, relay.position("ada", 0), relay.position(other, 0))
                        .rows())
                .as("new ones")
                .hasSize(2);
        assertThat(relay.claim(limit, relay.position("ada", last, sweep), relay.position(other, last, sweep))
                        .rows())
                .as("swept ones")
                .hasSize(2);
        for (var row : relay.all()) relay.hold(row, Duration.ZERO, "refused");
        assertThat(relay.claim(limit, relay.position("ada", 0), relay.position(other, 0))
                        .rows())
                .as("those due again")
                .hasSize(2);
    }

    @Test
    default void the_byte_limit_allows_at_least_one_row() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "x".repeat(1_000), "y".repeat(10), "z".repeat(10), "last");

        var large = relay.claim(new Limit(10, 20), relay.position("ada", 0)).rows();
        assertThat(texts(large)).containsExactly("x".repeat(1_000));
        var small = relay.claim(
                new Limit(10, 20), relay.position("ada", large.getFirst().id()));

        assertThat(texts(small.rows())).containsExactly("y".repeat(10), "z".repeat(10));
    }

    @Test
    default void retries_come_before_new_rows_in_a_full_claim() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        var other = StoreSteps.subjectOfAnotherLane("ada");
        publish(fixture(), "ada", "one", "two", "three");
        for (var row : relay.all()) relay.hold(row, Duration.ZERO, "refused");
        publish(fixture(), other, "new");
        var one = new Limit(1, 1_000);
        var oneByte = new Limit(10, 1);

        assertThat(texts(relay.claim(one, relay.position(other, 0), relay.position("ada", 0))
                        .rows()))
                .as("the limit applies to each kind")
                .containsExactly("one", "new");
        assertThat(texts(relay.claim(oneByte, relay.position(other, 0), relay.position("ada", 0))
                        .rows()))
                .containsExactly("one");

        relay.remove(relay.claim(relay.position("ada", 0)).rows().toArray(OutboxRecord[]::new));
        publish(fixture(), "ada", "new too");
        assertThat(texts(relay.claim(oneByte, relay.position(other, 0), relay.position("ada", 0))
                        .rows()))
                .containsExactly("new");
        assertThat(texts(relay.claim(oneByte, relay.position("ada", 0), relay.position(other, 0))
                        .rows()))
                .containsExactly("new too");
    }

    @Test
    default void an_incomplete_claim_says_so() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two", "three");
        var seen = relay.all();
        long last = seen.getLast().id();

        var byBytes = relay.claim(
                new Limit(10, 3),
                relay.position("ada", last, seen.get(0).id(), seen.get(1).id()));
        assertThat(texts(byBytes.rows())).containsExactly("one");
        assertThat(byBytes.complete()).as("cut by bytes").isFalse();

        var byRows = relay.claim(new Limit(2, 1_000), relay.position("ada", last, new Sweep(0, last)));
        assertThat(texts(byRows.rows())).containsExactly("one", "two");
        assertThat(byRows.complete()).as("cut by rows").isFalse();
    }

    @Test
    default void new_rows_do_not_overtake_an_incomplete_sweep() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two", "three");
        long last = relay.all().getLast().id();
        publish(fixture(), "ada", "four");

        var claim = relay.claim(new Limit(2, 1_000), relay.position("ada", last, new Sweep(0, last)));

        assertThat(texts(claim.rows())).containsExactly("one", "two");
    }
}
