package dev.tidings.internal.retention;

import dev.tidings.internal.background.Chore;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.store.Retention;
import java.sql.SQLException;
import java.time.Duration;

/** Lets the store delete old records, at the start and every six hours. Thread-safe. */
public final class RetentionKeeper implements Chore {

    private static final Duration PERIOD = Duration.ofHours(6);
    private static final Duration BETWEEN_STEPS = Duration.ofMillis(100);

    private final Retention retention;
    private final Duration age;
    private final Housekeeper housekeeper;

    public RetentionKeeper(Retention retention, Duration age, Housekeeper housekeeper) {
        this.retention = retention;
        this.age = age;
        this.housekeeper = housekeeper;
    }

    @Override
    public Duration longestPause() {
        return Duration.ofMinutes(10);
    }

    @Override
    public Duration run() throws SQLException {
        retention.forget(age, () -> housekeeper.rest(BETWEEN_STEPS));

        return PERIOD;
    }
}
