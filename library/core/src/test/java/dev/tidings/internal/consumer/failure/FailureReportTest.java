package dev.tidings.internal.consumer.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.RetryAfter;
import dev.tidings.internal.text.HiddenTexts;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.store.Failure;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FailureReportTest {

    private static final class Unprintable extends RuntimeException {

        private static final long serialVersionUID = 1;

        @Override
        public void printStackTrace(PrintWriter out) {
            throw new IllegalStateException("as this test wants it");
        }

        @Override
        public String getMessage() {
            throw new IllegalStateException("as this test wants it");
        }
    }

    @Test
    void a_dead_letter_has_the_beginning_of_the_stack() {
        var deep = new IOException("x".repeat(5_000));

        var shallow = dead(new IOException("short"));

        assertThat(shallow.exception()).isEqualTo("java.io.IOException");
        assertThat(shallow.stack()).startsWith("java.io.IOException: short").contains("FailureReportTest");
        assertThat(dead(deep).stack()).hasSize(4096);
        assertThat(shallow.retryAfter()).isNull();
    }

    @Test
    void a_dead_letter_without_an_exception_has_a_reason() {
        var failure = FailureReport.deadLetter(2, "too-old", "its time is past", null);

        assertThat(failure).isEqualTo(new Failure(2, "too-old", "its time is past", null, null, null));
    }

    @Test
    void a_retry_has_a_reason_but_no_stack() {
        var failed = FailureReport.retry(3, new IOException("gone"), Duration.ofSeconds(2));
        var asked = FailureReport.retry(1, new RetryAfter(Duration.ZERO), Duration.ZERO);

        assertThat(failed)
                .isEqualTo(
                        new Failure(3, "handler-failed", "gone", "java.io.IOException", null, Duration.ofSeconds(2)));
        assertThat(asked.reason()).isEqualTo(Failure.RETRY_AFTER);
    }

    @Test
    void an_unprintable_exception_is_reported_by_its_class() {
        var failure = dead(new Unprintable());

        assertThat(failure.stack()).isEqualTo("its stack cannot be printed");
        assertThat(LogText.of(new Unprintable())).isEqualTo(Unprintable.class.getName());
    }

    @Test
    void a_long_stack_keeps_its_causes() {
        var wrapped = new IllegalStateException("cannot charge", new IOException("certificate expired"));

        assertThat(dead(wrapped).stack())
                .hasSizeLessThanOrEqualTo(4096)
                .contains("FailureReportTest", "Caused by: java.io.IOException: certificate expired");
    }

    @Test
    void the_detail_has_the_root_cause_once_and_without_personal_data() {
        var wrapped = new IllegalStateException(
                "Invalid Addresses", new IOException("452 <a@example.org> of Ada is full\nDetail: secret"));
        HiddenTexts.hide(wrapped, Set.of("Ada"));

        assertThat(FailureReport.retry(1, wrapped, Duration.ZERO).detail())
                .isEqualTo("Invalid Addresses: 452 * of * is full");
        assertThat(FailureReport.detailOf(
                        new IOException("no", new IOException("400: \"{\"pin\":\"abc\"}\" for 41111111"))))
                .isEqualTo("no: 400: * for *");
        assertThat(FailureReport.detailOf(new IllegalStateException(new IOException("gone"))))
                .isEqualTo("java.io.IOException: gone");
    }

    private static Failure dead(Throwable cause) {
        return FailureReport.deadLetter(1, "handler-failed", "it failed", cause);
    }
}
