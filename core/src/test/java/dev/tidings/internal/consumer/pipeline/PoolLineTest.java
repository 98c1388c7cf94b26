package dev.tidings.internal.consumer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.UnavailableException;
import dev.tidings.spi.ForwardingEnvironment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** The places of handlers that wait for a connection. */
class PoolLineTest {

    private final Deque<PoolLine.Place> taken = new ArrayDeque<>();
    private int waits;

    /** Whenever a handler waits, the pool fails the one that came first. */
    private final PoolLine line = new PoolLine(new ForwardingEnvironment() {
        @Override
        public boolean tryAcquire(Semaphore places, int permits, Duration atMost) {
            waits++;
            try (var first = taken.removeFirst()) {
                first.failed(new UnavailableException("no connection"));
            }
            return places.tryAcquire(permits);
        }
    });

    @Test
    void a_handler_that_fails_with_the_one_before_it_leaves_its_place() {
        for (int i = 0; i < PoolLine.PLACES; i++) taken.add(line.enter());

        assertThatThrownBy(line::enter).hasMessage("no connection");

        taken.add(line.enter());
        assertThat(waits).isOne();
    }
}
