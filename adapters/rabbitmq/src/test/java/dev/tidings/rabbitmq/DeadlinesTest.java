package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DeadlinesTest {

    @Test
    void h34_an_error_does_not_end_the_checks() {
        var looks = new AtomicInteger();
        var deadlines = new Deadlines(() -> {
            if (looks.incrementAndGet() == 1) throw new LinkageError("as this test wants it");
        });
        try {
            await().until(() -> looks.get() >= 3);
        } finally {
            deadlines.close();
        }
    }

    @Test
    void a_lasting_fault_logs_its_stack_once() {
        var deadlines = new Deadlines(() -> {
            throw new LinkageError("as this test wants it");
        });
        try (var log = new CapturedLog()) {
            await().until(() -> log.text()
                            .lines()
                            .filter(line -> line.contains("fails again"))
                            .count()
                    >= 2);

            assertThat(log.text().lines().filter(line -> line.startsWith("java.lang.LinkageError")))
                    .hasSize(1);
        } finally {
            deadlines.close();
        }
    }
}
