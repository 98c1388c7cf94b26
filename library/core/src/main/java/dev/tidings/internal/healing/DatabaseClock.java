package dev.tidings.internal.healing;

import dev.tidings.spi.Environment;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The time of the subscriber's database, between two readings. It is never ahead of the database. For one chore. */
final class DatabaseClock {

    private final Environment environment;
    private Instant read = Instant.EPOCH;
    private long readAt;

    DatabaseClock(Environment environment) {
        this.environment = environment;
    }

    void isNow(Instant now) {
        read = now;
        readAt = environment.nanoTime();
    }

    Instant at(long nanoTime) {
        return read.plusNanos(nanoTime - readAt).truncatedTo(ChronoUnit.MICROS);
    }

    Instant now() {
        return at(environment.nanoTime());
    }
}
