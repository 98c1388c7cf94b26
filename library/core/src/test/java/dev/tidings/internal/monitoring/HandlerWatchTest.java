package dev.tidings.internal.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spi.ForwardingEnvironment;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HandlerWatchTest {

    private final AtomicLong now = new AtomicLong();
    private final Semaphore looked = new Semaphore(0);
    private final HandlerWatch watch = new HandlerWatch(new ForwardingEnvironment() {
        @Override
        public long nanoTime() {
            return now.get();
        }

        @Override
        public boolean tryAcquire(Semaphore permits, int count, Duration atMost) throws InterruptedException {
            looked.release();
            return super.tryAcquire(permits, count, atMost);
        }
    });

    @Test
    void the_log_shows_where_a_stuck_handler_is() throws InterruptedException {
        var logged = new ByteArrayOutputStream();
        var err = System.err;
        System.setErr(new PrintStream(logged, true, UTF_8));
        var watched = watch.begin("mails.queue", "user.created id=7", null);
        try (watched) {
            now.set(Duration.ofSeconds(90).toNanos());
            watch.start();
            looked.acquire();
        } finally {
            watch.stop();
            System.setErr(err);
        }

        assertThat(logged.toString(UTF_8))
                .contains("handler stuck, queue=mails.queue running=90 s", "user.created id=7")
                .contains("HandlerWatchTest.the_log_shows_where_a_stuck_handler_is");
    }
}
