package dev.tidings.internal.trouble;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Trouble;
import dev.tidings.internal.trouble.CachedLook.Reading;
import dev.tidings.spi.ForwardingEnvironment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CachedLookTest {

    private final AtomicLong clock = new AtomicLong();
    private final AtomicInteger looks = new AtomicInteger();

    private CachedLook cached(Supplier<List<Trouble>> question) {
        return new CachedLook(question, new ForwardingEnvironment() {
            @Override
            public long nanoTime() {
                return clock.get();
            }
        });
    }

    private void pass(int seconds) {
        clock.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    private @Nullable Reading awaited(CachedLook cached) {
        return cached.current().await(Long.MAX_VALUE);
    }

    @Test
    void a_hanging_query_is_given_up_after_a_minute() throws InterruptedException {
        var begun = new CountDownLatch(1);
        var givenUp = new CountDownLatch(1);
        var cached = cached(() -> {
            if (looks.incrementAndGet() > 1) return List.of();
            try {
                begun.countDown();
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                givenUp.countDown();
            }
            throw new IllegalStateException("given up");
        });

        var first = cached.current();
        begun.await();
        assertThat(first.await(clock.get())).isNull();
        pass(59);
        assertThat(cached.current()).isSameAs(first);

        pass(2);
        assertThat(awaited(cached)).isEqualTo(new Reading.Told(List.of()));
        givenUp.await();
    }

    @Test
    void an_answer_serves_for_ten_seconds() {
        var cached = cached(() -> List.of(TroubleKind.SAGAS_STUCK.at("order", looks.incrementAndGet(), "")));

        awaited(cached);
        pass(9);
        awaited(cached);
        assertThat(looks).hasValue(1);

        pass(1);
        awaited(cached);
        assertThat(looks).hasValue(2);
    }

    @Test
    void free_lanes_count_only_at_the_second_look_because_each_deployment_has_them() {
        var lanes = List.of(TroubleKind.LANES_OWNERLESS.at("", 64, ""));
        var cached = cached(() -> lanes);

        assertThat(awaited(cached)).isEqualTo(new Reading.Told(List.of()));
        pass(10);
        assertThat(awaited(cached)).isEqualTo(new Reading.Told(lanes));
    }
}
