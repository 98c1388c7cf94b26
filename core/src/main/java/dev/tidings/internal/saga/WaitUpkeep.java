package dev.tidings.internal.saga;

import dev.tidings.internal.text.LogText;
import dev.tidings.saga.Saga;
import dev.tidings.spi.Environment;
import dev.tidings.spi.store.SagaWaits;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Announces the waiting steps of this instance, and deletes expired events. Used by one thread at a time. */
final class WaitUpkeep {

    private static final Logger log = LoggerFactory.getLogger(Saga.class);
    private static final Duration PERIOD = Duration.ofSeconds(20);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);
    private static final int PAGE = 1_000;

    private final SagaWaits store;
    private final List<SagaWaits.Declared> steps;
    private final Environment environment;
    private long next;
    private boolean hasMore;

    WaitUpkeep(SagaWaits store, List<SagaWaits.Declared> steps, Environment environment) {
        this.store = store;
        this.steps = steps;
        this.environment = environment;
        this.next = environment.nanoTime();
    }

    /** Does one piece of the work that is due, and returns whether more is left. A failure holds up no timer. */
    boolean goOn() {
        try {
            if (environment.nanoTime() - next >= 0) {
                store.announce(steps);
                next = environment.nanoTime() + PERIOD.toNanos();
                hasMore = true;
            } else if (hasMore) {
                hasMore = store.forget(PAGE);
            }
        } catch (SQLException | RuntimeException e) {
            log.warn("cannot announce waiting steps or delete their expired events; retrying: {}", LogText.of(e));
            next = environment.nanoTime() + AFTER_FAILURE.toNanos();
            hasMore = false;
        }
        return hasMore;
    }
}
