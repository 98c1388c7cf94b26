package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.LONG;
import static dev.tidings.testkit.contract.store.StoreSteps.forAWhile;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.ProjectionLog.Lease;
import dev.tidings.testkit.Patience;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** A projection passes from one owner to the next, and no event takes effect under both. */
interface ProjectionLeasesContract {

    StoreFixture fixture();

    private ProjectionSteps orders() {
        return new ProjectionSteps(fixture(), "orders");
    }

    @Test
    default void an_owner_that_gives_up_is_replaced_at_once() throws SQLException {
        var first = orders().claim("one", LONG);
        orders().change(first, open -> orders().advance(open, 7));
        orders().claim("one", Duration.ZERO);

        var second = orders().claim("other", LONG);

        assertThat(second.epoch()).isGreaterThan(first.epoch());
        assertThat(second.position()).isEqualTo(7);
    }

    @Test
    default void nobody_ends_the_lease_of_another() {
        orders().claim("one", LONG);

        assertThat(orders().tryToClaim("other", Duration.ZERO)).isNull();
        assertThat(orders().tryToClaim("other", LONG)).isNull();
    }

    /** Another instance may have had the projection meanwhile. */
    @Test
    default void an_owner_whose_lease_has_ended_counts_as_new() throws SQLException {
        var old = orders().claim("one", LONG);
        orders().claim("one", Duration.ZERO);

        assertThat(orders().claim("one", LONG).epoch()).isGreaterThan(old.epoch());
        assertThat(orders().change(old, open -> orders().advance(open, 7))).isFalse();
        assertThat(orders().progress().position()).isZero();
    }

    @Test
    default void an_extended_lease_outlives_the_first() {
        orders().claim("one", Duration.ofMillis(100));
        orders().claim("one", LONG);

        forAWhile().until(() -> orders().tryToClaim("other", LONG) == null);
    }

    @Test
    default void a_slow_batch_extends_its_lease() throws SQLException {
        var orders = orders();
        var over = orders.claim("one", StoreSteps.AT_ONCE);
        var longer = new Lease(over.shard(), "one", over.epoch(), over.position(), LONG, false, over.definition());
        StoreSteps.eventually()
                .until(() -> orders.progress().shards().getFirst().owner() == null);

        orders.change(over, open -> fixture().store().projectionLog().extend(open, longer));

        assertThat(orders.tryToClaim("other", LONG)).isNull();
        assertThat(orders.claim("one", LONG).epoch()).isEqualTo(over.epoch());
    }

    @Test
    default void of_many_that_claim_at_once_one_succeeds() throws Exception {
        try (var threads = Executors.newFixedThreadPool(8)) {
            var claims = new ArrayList<Callable<Lease>>();
            for (int i = 0; i < 8; i++) {
                var owner = "instance " + i;
                claims.add(() -> orders().tryToClaim(owner, LONG));
            }
            int claimed = 0;
            for (var each : threads.invokeAll(claims)) if (each.get() != null) claimed++;

            assertThat(claimed).isOne();
        }
    }

    /** A connection that was given up may still be at work on the server. */
    @Test
    default void a_second_transaction_does_not_get_a_projection() throws Exception {
        var lease = orders().claim("one", LONG);
        try (var first = StoreSteps.begin(fixture())) {
            assertThat(orders().hold(first, lease)).isTrue();

            assertThat(orders().change(lease, open -> orders().advance(open, 9)))
                    .isFalse();

            orders().advance(first, 7);
            first.commit();
        }
        assertThat(orders().progress().position()).isEqualTo(7);
    }

    /**
     * Otherwise, the next owner would begin at the old position, and both would commit. The claim does not wait either,
     * because a batch can take long, and a waiting claim keeps a connection.
     */
    @Test
    default void nobody_gets_a_projection_during_a_transaction() throws Exception {
        var old = orders().claim("one", LONG);
        orders().claim("one", Duration.ZERO);
        try (var open = StoreSteps.begin(fixture())) {
            assertThat(orders().hold(open, old)).isTrue();
            assertThat(meanwhile(() -> orders().tryToClaim("other", LONG)))
                    .succeedsWithin(Patience.OF_CONTRACTS)
                    .isNull();
            orders().advance(open, 7);
            open.commit();
        }

        assertThat(orders().claim("other", LONG).position()).isEqualTo(7);
        assertThat(orders().change(old, open -> orders().advance(open, 8))).isFalse();
    }

    @Test
    default void a_roll_back_leaves_the_projection_as_it_was() throws SQLException {
        var stream = StreamId.of("order", "4711");
        var lease = orders().claim("one", LONG);
        try (var open = StoreSteps.begin(fixture())) {
            orders().hold(open, lease);
            orders().advance(open, 7);
            orders().park(open, new ParkedStream(stream, 3, "no such customer", false));
            open.rollback();
        }

        assertThat(orders().progress().position()).isZero();
        assertThat(orders().parked()).isEmpty();
    }
}
