package dev.tidings.internal.retention;

import dev.tidings.internal.background.Chore;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.spi.store.Store;
import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the store delete old records, at the start and every six hours. Thread-safe. */
public final class RetentionKeeper implements Chore {

    private static final Logger log = LoggerFactory.getLogger(RetentionKeeper.class);

    private static final Duration PERIOD = Duration.ofHours(6);
    private static final Duration BETWEEN_STEPS = Duration.ofMillis(100);

    private final Store store;
    private final Duration age;
    private final Housekeeper housekeeper;

    public RetentionKeeper(Store store, Duration age, Housekeeper housekeeper) {
        this.store = store;
        this.age = age;
        this.housekeeper = housekeeper;
    }

    @Override
    public Duration longestPause() {
        return Duration.ofMinutes(10);
    }

    @Override
    public Duration run() throws SQLException {
        var retention = store.retention();
        if (retention != null) retention.forget(age, () -> housekeeper.rest(BETWEEN_STEPS));
        else log.warn("retention has no effect; this store deletes no sagas, answers or append ids");
        return PERIOD;
    }
}
