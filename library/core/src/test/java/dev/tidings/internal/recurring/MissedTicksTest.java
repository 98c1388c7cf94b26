package dev.tidings.internal.recurring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Recurring;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class MissedTicksTest {

    private static final Instant OPEN = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant NOW = OPEN.plusSeconds(86_400);
    private static final Recurring EACH_SECOND =
            Recurring.of("poll", "* * * * * *", ZoneOffset.UTC, Poll.class, tick -> new Poll());

    record Poll() {}

    @Test
    void the_newest_thousand_ticks_come() {
        assertThat(Ticks.afterDowntime(EACH_SECOND, OPEN, NOW)).isEqualTo(NOW.minusSeconds(999));
    }

    @Test
    void a_schedule_may_want_only_the_last_one() {
        assertThat(Ticks.afterDowntime(EACH_SECOND.skipMissed().allowOverlap(), OPEN, NOW))
                .isEqualTo(NOW);
    }
}
