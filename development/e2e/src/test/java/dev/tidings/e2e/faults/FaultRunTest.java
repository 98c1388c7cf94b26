package dev.tidings.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A short {@link FaultRun}. Use {@code -Dfaults.users=20000 -Dfaults.faults=40 -Dfaults.seed=…} for a long one. */
@Tag("rabbitmq")
@Timeout(value = 45, unit = TimeUnit.MINUTES)
@Tag("release-large")
class FaultRunTest {

    @Test
    void every_registration_takes_effect_once_despite_kills() throws Exception {
        int users = Integer.getInteger("faults.users", 150);
        int faults = Integer.getInteger("faults.faults", 3);
        long seed = Long.getLong("faults.seed", 7);

        assertThat(FaultRun.of(users, faults, seed, System.out).violations()).isEmpty();
    }
}
