package dev.tidings.e2e.personal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * A canary travels through two instances, and its person is erased on the way. The seed fixes the routes, and the step
 * after which the erasure commits. The threads add the rest of the interleaving.
 */
class ErasurePropertyTest {

    private static final int CASES = 60 * Integer.getInteger("tidings.cases", 1);
    private static final long FIRST_SEED = Long.getLong("tidings.seed", 1);

    /** Cases run together, so that batches and pages have several persons. */
    private static final int TOGETHER = 200;

    @Test
    void after_an_erasure_in_any_interleaving_a_canary_is_readable_nowhere() {
        for (int done = 0; done < CASES; done += TOGETHER) {
            var canaries = LongStream.range(FIRST_SEED + done, FIRST_SEED + Math.min(CASES, done + TOGETHER))
                    .mapToObj(Canary::new)
                    .toList();
            try (var service = new CanaryService(canaries)) {
                canaries.forEach(service::register);
                awaitArrivals(service);
                canaries.forEach(service::finishErasure);
                awaitArrivals(service);

                assertThat(service.faults()).isEmpty();
            }
        }
    }

    private static void awaitArrivals(CanaryService service) {
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            service.correctDeadLetters();
            assertThat(service.underWay()).isEmpty();
        });
    }
}
