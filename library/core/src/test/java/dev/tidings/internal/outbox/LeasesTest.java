package dev.tidings.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.RelaySettings;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.Lanes;
import dev.tidings.spi.ForwardingEnvironment;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LeasesTest {

    private static final Duration LEASE = RelaySettings.DEFAULT.lease();

    private long clock = 1_000;
    private Duration answersTake = Duration.ZERO;

    private final Leases leases = new Leases(new Slow(), "one", RelaySettings.DEFAULT, new ForwardingEnvironment() {
        @Override
        public long nanoTime() {
            return clock;
        }
    });

    /** The database counts from the request, and its answer may take long. */
    @Test
    void a_lease_counts_from_its_request() throws Exception {
        answersTake = LEASE.minusSeconds(1);
        leases.keep();
        assertThat(leases.hold(clock)).isTrue();

        clock += Duration.ofSeconds(2).toNanos();

        assertThat(leases.hold(clock)).isFalse();
    }

    @Test
    void the_last_tenth_of_a_lease_is_unused() {
        var second = Duration.ofSeconds(1);

        assertThat(Leases.isWithin(second, 7, 7 + 899_999_999)).isTrue();
        assertThat(Leases.isWithin(second, 7, 7 + 900_000_000)).isFalse();
    }

    private final class Slow implements Lanes {

        @Override
        public Renewal renew(String owner, Duration lease, boolean isBehind) {
            clock += answersTake.toNanos();
            return new Renewal(Map.of(0, 1L), 1, Lane.COUNT);
        }

        @Override
        public Map<Integer, Long> take(String owner, int atMost, Duration lease) {
            return Map.of();
        }

        @Override
        public void release(String owner, Collection<Integer> lanes) {}

        @Override
        public void leave(String owner) {}
    }
}
