package dev.tidings.internal.saga;

import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.saga.Saga;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Announces the waiting steps of this instance, restores events that were set aside, and deletes expired ones. Used by one thread at a time. */
final class WaitUpkeep {

    private static final Logger log = LoggerFactory.getLogger(Saga.class);
    private static final Duration PERIOD = Duration.ofSeconds(20);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);
    private static final int PAGE = 1_000;
    private static final int RESTORED_AT_ONCE = 50;

    private final SagaWaits store;
    private final List<VersionWaits> versions;
    private final List<AwaitedEvents> events;
    private final UnitOfWork unitOfWork;
    private final Environment environment;
    private long next;
    private boolean hasMore;

    WaitUpkeep(
            SagaWaits store,
            List<VersionWaits> versions,
            List<AwaitedEvents> events,
            UnitOfWork unitOfWork,
            Environment environment) {
        this.store = store;
        this.versions = versions;
        this.events = events;
        this.unitOfWork = unitOfWork;
        this.environment = environment;
        this.next = environment.nanoTime();
    }

    /** Does one piece of the work that is due, and returns whether more is left. A failure holds up no timer. */
    boolean goOn() {
        try {
            if (environment.nanoTime() - next >= 0) {
                announce();
                next = environment.nanoTime() + PERIOD.toNanos();
                hasMore = true;
            } else if (catchUp()) {
                return true;
            } else if (hasMore) {
                hasMore = store.forget(PAGE);
            }
        } catch (Exception e) {
            log.warn("cannot announce waiting steps or tidy their events; retrying: {}", LogText.of(e));
            next = environment.nanoTime() + AFTER_FAILURE.toNanos();
            hasMore = false;
        }
        return hasMore;
    }

    private void announce() throws SQLException {
        var behind = store.announce(
                versions.stream().flatMap(each -> each.declared().stream()).toList());
        for (var version : versions) version.setBehind(behind.contains(version.definition()));
    }

    private boolean catchUp() throws Exception {
        int restored = 0;
        for (var each : events) while (restored < RESTORED_AT_ONCE && each.catchUp(unitOfWork)) restored++;
        return restored > 0;
    }
}
