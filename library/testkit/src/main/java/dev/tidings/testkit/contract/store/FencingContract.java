package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.LONG;
import static dev.tidings.testkit.contract.store.StoreSteps.SHORT;
import static dev.tidings.testkit.contract.store.StoreSteps.eventually;
import static dev.tidings.testkit.contract.store.StoreSteps.publish;
import static dev.tidings.testkit.contract.store.StoreSteps.texts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords.Sweep;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Rules for fencing: a former owner can neither claim nor change the rows of a lane (H11, H12). */
interface FencingContract {

    StoreFixture fixture();

    @Test
    default void an_expired_owner_claims_no_rows() throws Exception {
        publish(fixture(), "ada", "one");
        var relay = Claimant.of(fixture(), "sleeper", SHORT);
        assertThat(relay.hasAllLanes()).isTrue();

        eventually().until(() -> relay.all().isEmpty());
    }

    /** The relay would take the rows for gone, and pass its position on to the next owner. */
    @Test
    default void a_claim_for_rows_of_an_expired_lane_is_incomplete() throws Exception {
        publish(fixture(), "ada", "one");
        var relay = Claimant.of(fixture(), "sleeper", SHORT);
        eventually().until(() -> relay.all().isEmpty());

        assertThat(relay.claim(relay.position("ada", 1, 1L)).complete())
                .as("by id")
                .isFalse();
        assertThat(relay.claim(relay.position("ada", 1, new Sweep(0, 1))).complete())
                .as("by range")
                .isFalse();
    }

    @Test
    default void a_claim_for_rows_of_a_lost_lane_is_incomplete() throws Exception {
        var other = StoreSteps.subjectOfAnotherLane("ada");
        publish(fixture(), "ada", "lost");
        publish(fixture(), other, "held");
        var former = Claimant.of(fixture(), "same", LONG);
        former.release("ada");
        Claimant.of(fixture(), "same", LONG);

        var claim = former.claim(former.position("ada", 1, 1L), former.position(other, 1, 1L));

        assertThat(texts(claim.rows())).containsExactly("held");
        assertThat(claim.complete()).isFalse();
    }

    @Test
    default void an_owner_claims_no_rows_of_a_lost_lane() throws Exception {
        publish(fixture(), "ada", "one");
        var former = Claimant.of(fixture(), "former", LONG);
        former.release("ada");
        assertThat(former.all()).as("nobody's lane").isEmpty();

        var owner = Claimant.of(fixture(), "owner", LONG);

        assertThat(former.all()).isEmpty();
        assertThat(texts(owner.all())).containsExactly("one");
    }

    @Test
    default void a_former_epoch_claims_no_rows() throws Exception {
        publish(fixture(), "ada", "one");
        var former = Claimant.of(fixture(), "same", LONG);
        former.release("ada");

        var again = Claimant.of(fixture(), "same", LONG);

        assertThat(former.all()).isEmpty();
        assertThat(texts(again.all())).containsExactly("one");
    }

    @Test
    default void an_owner_removes_no_rows_of_a_lost_lane() throws Exception {
        publish(fixture(), "ada", "one");
        var former = Claimant.of(fixture(), "former", LONG);
        var row = former.all().getFirst();
        former.release("ada");
        var owner = Claimant.of(fixture(), "owner", LONG);

        assertThat(former.remove(row)).isZero();

        assertThat(texts(owner.all())).containsExactly("one");
    }

    @Test
    default void a_former_epoch_removes_no_rows() throws Exception {
        publish(fixture(), "ada", "one");
        var former = Claimant.of(fixture(), "same", LONG);
        var row = former.all().getFirst();
        former.release("ada");
        var again = Claimant.of(fixture(), "same", LONG);

        assertThat(former.remove(row)).isZero();

        assertThat(texts(again.all())).containsExactly("one");
    }

    @Test
    default void an_owner_that_has_left_removes_nothing() throws Exception {
        publish(fixture(), "ada", "one");
        var former = Claimant.of(fixture(), "former", LONG);
        var row = former.all().getFirst();
        fixture().store().outbox().lanes().leave("former");

        assertThat(former.remove(row)).isZero();

        assertThat(fixture().store().outboxView().status().pending()).isEqualTo(1);
    }

    @Test
    default void an_owner_holds_no_rows_of_a_lost_lane() throws Exception {
        publish(fixture(), "ada", "one");
        var former = Claimant.of(fixture(), "former", LONG);
        var row = former.all().getFirst();
        former.release("ada");
        var owner = Claimant.of(fixture(), "owner", LONG);

        former.hold(row, LONG, "refused");

        assertThat(texts(owner.all())).containsExactly("one");
    }

    @Test
    default void an_owner_frees_no_rows_of_a_lost_lane() throws Exception {
        var former = Claimant.of(fixture(), "former", LONG);
        var tried = oneThatAnotherIsBehind(former);
        former.release("ada");
        var owner = Claimant.of(fixture(), "owner", LONG);

        former.remove(tried);

        assertThat(texts(owner.all())).containsExactly("one");
    }

    @Test
    default void a_former_epoch_frees_no_rows() throws Exception {
        var former = Claimant.of(fixture(), "same", LONG);
        var tried = oneThatAnotherIsBehind(former);
        former.release("ada");
        var again = Claimant.of(fixture(), "same", LONG);

        former.remove(tried);

        assertThat(texts(again.all())).containsExactly("one");
    }

    /** Returns a row that is due again. A second row waits behind it. */
    private OutboxRecord oneThatAnotherIsBehind(Claimant relay) throws Exception {
        publish(fixture(), "ada", "one", "two");
        var rows = relay.all();
        relay.hold(rows.get(0), Duration.ZERO, "refused");
        relay.hold(rows.get(1), LONG, "behind");
        return relay.all().getFirst();
    }

    @Test
    default void only_the_lost_lane_is_fenced() throws Exception {
        var other = StoreSteps.subjectOfAnotherLane("ada");
        publish(fixture(), "ada", "lost");
        publish(fixture(), other, "held");
        var relay = Claimant.of(fixture(), "relay", LONG);
        var rows = relay.all();
        relay.release("ada");

        assertThat(texts(relay.all())).containsExactly("held");
        var askedFor = rows.stream()
                .filter(row -> row.lane() == StoreSteps.lane("ada"))
                .map(OutboxRecord::id);
        assertThat(texts(relay.claim(relay.position("ada", 0, askedFor.toArray(Long[]::new)), relay.position(other, 0))
                        .rows()))
                .as("by its id")
                .containsExactly("held");
        assertThat(relay.remove(rows.toArray(OutboxRecord[]::new))).isEqualTo(1);

        assertThat(fixture().store().outboxView().status().pending()).isEqualTo(1);
    }
}
