package dev.tidings.micrometer;

import dev.tidings.spi.PublishOutcome;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Metrics of the publishes to one destination. Thread-safe. */
final class DestinationMeters {

    private static final Duration[] BUCKETS =
            Buckets.millis(5, 10, 25, 50, 75, 100, 250, 500, 750, 1_000, 2_500, 5_000, 10_000);

    private final MeterRegistry registry;
    private final Tags tags;
    private final Counter sent;
    private final Map<String, Timer> answers = new ConcurrentHashMap<>();

    /** @param destination exchange and routing key */
    DestinationMeters(MeterRegistry registry, String system, String destination) {
        this.registry = registry;
        this.tags = Tags.of(
                MetricNames.SYSTEM,
                system,
                MetricNames.DESTINATION,
                destination,
                MetricNames.OPERATION_NAME,
                "publish");
        this.sent = Counter.builder(MetricNames.SENT_MESSAGES)
                .description("Messages that the broker confirmed")
                .tags(tags)
                .register(registry);
    }

    void published(PublishOutcome outcome, Duration took) {
        if (outcome instanceof PublishOutcome.Confirmed) sent.increment();
        var error = errorOf(outcome);
        var answered = answers.get(error);
        (answered == null ? answers.computeIfAbsent(error, this::timer) : answered).record(took);
    }

    private Timer timer(String error) {
        return Timer.builder(MetricNames.OPERATION_DURATION)
                .description("Time from a publish to the broker's answer")
                .serviceLevelObjectives(BUCKETS)
                .tags(tags.and(MetricNames.OPERATION_TYPE, "send", MetricNames.ERROR_TYPE, error))
                .register(registry);
    }

    private static String errorOf(PublishOutcome outcome) {
        return switch (outcome) {
            case PublishOutcome.Confirmed confirmed -> MetricNames.NO_ERROR;
            case PublishOutcome.Unroutable unroutable -> "unroutable";
            case PublishOutcome.Refused refused -> "refused";
            case PublishOutcome.NotSent notSent -> "not-sent";
            case PublishOutcome.Unknown unknown -> "timeout";
        };
    }
}
