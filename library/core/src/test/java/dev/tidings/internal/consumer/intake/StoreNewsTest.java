package dev.tidings.internal.consumer.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spi.ForwardingEnvironment;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StoreNewsTest {

    private Duration now = Duration.ZERO;
    private final StoreNews news = new StoreNews(new ForwardingEnvironment() {
        @Override
        public long nanoTime() {
            return now.toNanos();
        }
    });

    private void hearFor(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            news.heard();
        }
    }

    @Test
    void a_late_answer_ends_the_doubt() {
        hearFor(10);
        assertThat(news.mayBeMissed()).isFalse();

        now = now.plusSeconds(3);
        assertThat(news.mayBeMissed()).isTrue();

        news.heard();
        assertThat(news.mayBeMissed()).isFalse();
    }

    @Test
    void the_doubt_outlasts_an_outage_by_a_minute() {
        now = now.plusSeconds(30);

        hearFor(59);
        assertThat(news.mayBeMissed()).isTrue();

        hearFor(2);
        assertThat(news.mayBeMissed()).isFalse();
    }
}
