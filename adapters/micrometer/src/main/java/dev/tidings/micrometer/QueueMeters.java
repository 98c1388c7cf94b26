package dev.tidings.micrometer;

import dev.tidings.Message;
import dev.tidings.spi.monitoring.EndedAttempt;
import dev.tidings.spi.store.Failure;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Metrics of the messages of one queue. Counters start at 0, so that an alert sees the first increase. Thread-safe. */
final class QueueMeters {

    private static final Duration[] PROCESS_BUCKETS =
            Buckets.millis(5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 30_000, 60_000, 300_000);
    private static final Duration[] CRITICAL_BUCKETS = Buckets.millis(
            100,
            250,
            500,
            1_000,
            2_500,
            5_000,
            10_000,
            30_000,
            60_000,
            300_000,
            1_800_000,
            3_600_000,
            21_600_000,
            86_400_000);

    /** The reasons of dead letters. A counter that appears at 1 shows no increase, so these exist from the start. */
    static final List<String> REASONS = List.of(
            "handler-failed",
            "too-large",
            "too-deep",
            "malformed",
            "invalid-envelope",
            "invalid-data",
            "unknown-type",
            "saga-state",
            "kept-answer",
            "too-old-to-deduplicate",
            "predecessor-missing",
            "body-gone",
            "order-unknown",
            "overtaken",
            "its-process-died",
            "sink-refused",
            "undecodable",
            "unencodable",
            "unstorable",
            "fault");

    private final MeterRegistry registry;
    private final Tags tags;
    private final Counter consumed;
    private final Counter duplicates;
    private final Counter retries;
    private final Timer criticalTime;
    private final Map<String, Counter> deadLetters = new ConcurrentHashMap<>();
    private final Map<String, Timer> attempts = new ConcurrentHashMap<>();

    QueueMeters(MeterRegistry registry, String system, String queue) {
        this.registry = registry;
        // All meters here have the same operation, because PromQL divides only series whose labels are equal.
        this.tags = Tags.of(MetricNames.SYSTEM, system, MetricNames.DESTINATION, queue)
                .and(MetricNames.OPERATION_NAME, "process");
        this.consumed = counter(MetricNames.CONSUMED_MESSAGES, "Messages that the broker delivered");
        this.duplicates = counter(MetricNames.DUPLICATES, "Duplicates of messages that had taken effect");
        this.retries = counter(MetricNames.RETRIES, "Failed messages that were stored for a later attempt");
        this.criticalTime = Timer.builder(MetricNames.CRITICAL_TIME)
                .description("Time from the event to its committed effect")
                .serviceLevelObjectives(CRITICAL_BUCKETS)
                .tags(tags)
                .register(registry);
        REASONS.forEach(this::deadLetters);
    }

    private Counter counter(String name, String description) {
        return Counter.builder(name).description(description).tags(tags).register(registry);
    }

    void delivered() {
        consumed.increment();
    }

    void attempted(EndedAttempt attempt) {
        switch (attempt.result()) {
            case DUPLICATE -> duplicates.increment();
            case SKIPPED -> {}
            case POSTPONED, FAILED -> attempt(attempt);
            case HANDLED -> {
                attempt(attempt);
                handled(attempt.message());
            }
        }
    }

    private void attempt(EndedAttempt attempt) {
        var error = attempt.error() == null ? MetricNames.NO_ERROR : attempt.error();
        var known = attempts.get(error);
        (known == null ? attempts.computeIfAbsent(error, this::attempts) : known).record(attempt.took());
    }

    private Timer attempts(String error) {
        return Timer.builder(MetricNames.PROCESS_DURATION)
                .description("Time of one attempt to handle a message, including the commit")
                .serviceLevelObjectives(PROCESS_BUCKETS)
                .tags(tags.and(MetricNames.ERROR_TYPE, error))
                .register(registry);
    }

    /** Records the time since the event, or since the due time of a scheduled message. */
    private void handled(@Nullable Message<?> message) {
        if (message == null || message.time().equals(Message.UNKNOWN_TIME)) return;
        var time = Duration.between(message.time(), Instant.now());
        criticalTime.record(time.isNegative() ? Duration.ZERO : time); // the publisher's clock may be ahead
    }

    void stored(Failure failure) {
        if (failure.retryAfter() == null) deadLetters(failure.reason()).increment();
        else retries.increment();
    }

    private Counter deadLetters(String reason) {
        return deadLetters.computeIfAbsent(
                reason,
                because -> Counter.builder(MetricNames.DEAD_LETTERS)
                        .description("Messages that became dead letters")
                        .tags(tags.and(MetricNames.REASON, because))
                        .register(registry));
    }
}
