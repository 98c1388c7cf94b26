package dev.tidings.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.UnavailableException;
import dev.tidings.spi.ForwardingEnvironment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** The permits of handlers that wait for a connection. */
class ConnectionLimiterTest {

    private final List<PoolShare.Loan> loans = new ArrayList<>();
    private int waits;

    /** Whenever a handler waits, the pool fails the one that came first. */
    private final ConnectionLimiter limiter = new ConnectionLimiter(0, 0, new ForwardingEnvironment() {
        @Override
        public boolean tryAcquire(Semaphore permits, int count, Duration atMost) {
            waits++;
            limiter.failed(new UnavailableException("no connection"));
            loans.getFirst().end();
            return permits.tryAcquire(count);
        }
    });

    @Test
    void a_handler_that_fails_with_the_one_before_it_leaves_its_place() {
        var share = limiter.shareOf("a.queue");
        for (int i = 0; i < ConnectionLimiter.MOST_WAITING; i++) loans.add(share.ask());
        loans.forEach(PoolShare.Loan::awaitPermit);

        assertThatThrownBy(share.ask()::awaitPermit).hasMessage("no connection");

        share.ask().awaitPermit();
        assertThat(waits).isOne();
    }
}
