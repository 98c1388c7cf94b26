package dev.tidings.internal.transaction;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.transaction.PoolPermits.Account;
import org.junit.jupiter.api.Test;

/** How queues divide the permits for a pool. */
class PoolPermitsTest {

    private final PoolPermits permits = new PoolPermits(8);
    private final Account first = permits.open();

    @Test
    void the_only_queue_gets_all() {
        assertThat(takeAll(first)).isEqualTo(8);
    }

    @Test
    void each_other_queue_is_left_one_up_to_a_quarter() {
        var second = permits.open();
        var third = permits.open();
        permits.open();

        assertThat(takeAll(first)).isEqualTo(6);
        assertThat(takeAll(second)).isOne();
        assertThat(takeAll(third)).isOne();
    }

    @Test
    void a_small_pool_is_not_divided() {
        var few = new PoolPermits(2);
        var busy = few.open();
        few.open();

        assertThat(few.ask(busy)).isNull();
        assertThat(few.ask(busy)).isNull();
    }

    @Test
    void quick_handlers_leave_only_one() {
        permits.open();
        permits.open();
        assertThat(permits.ask(first)).isNull();
        permits.release(first, true);

        assertThat(takeAll(first)).isEqualTo(7);
    }

    @Test
    void two_busy_queues_end_with_equal_shares() {
        var second = permits.open();
        takeAll(first);
        takeAll(second);
        var ofFirst = requireNonNull(permits.ask(first));

        for (int held = 1; held < 4; held++) {
            var ofSecond = requireNonNull(permits.ask(second));
            permits.release(first, false);
            assertThat(ofSecond.availablePermits()).isOne();
        }
        assertThat(ofFirst.availablePermits()).isZero();
        requireNonNull(permits.ask(second));
        permits.release(first, false);
        assertThat(ofFirst.availablePermits()).isOne();
    }

    @Test
    void a_request_that_is_withdrawn_too_late_has_its_permit() {
        takeAll(first);
        var request = requireNonNull(permits.ask(first));
        permits.release(first, false);

        assertThat(permits.withdraw(first, request)).isFalse();
    }

    private int takeAll(Account account) {
        for (int taken = 0; ; taken++) {
            var request = permits.ask(account);
            if (request != null && permits.withdraw(account, request)) return taken;
        }
    }
}
