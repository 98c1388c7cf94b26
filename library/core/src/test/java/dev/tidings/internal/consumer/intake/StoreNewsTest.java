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
    void there_is_no_doubt_until_an_answer_is_late() {
        now = now.plusSeconds(30); // a slow start
        hearFor(10);
        assertThat(news.mayBeMissed()).isFalse();

        now = now.plusSeconds(3);
        assertThat(news.mayBeMissed()).isTrue();
    }

    @Test
    void the_doubt_outlasts_an_outage_by_a_minute() {
        hearFor(1);
        now = now.plusSeconds(2);

        hearFor(59);
        assertThat(news.mayBeMissed()).isTrue();

        hearFor(2);
        assertThat(news.mayBeMissed()).isFalse();
    }
}
