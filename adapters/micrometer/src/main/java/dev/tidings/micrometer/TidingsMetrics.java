package dev.tidings.micrometer;

import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.monitoring.EndedAttempt;
import dev.tidings.spi.monitoring.QueueSample;
import dev.tidings.spi.monitoring.Sample;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.spi.store.Failure;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Metrics for Micrometer. Add them with {@code Tidings.builder().listener(TidingsMetrics.of(registry))}.
 *
 * <p>Every tag has a bounded number of values: queues, exchanges and routing keys that this application declares,
 * reasons, and classes of exceptions. Ids and subjects are never tags. Thread-safe.
 */
public final class TidingsMetrics implements TidingsListener {

    /** A routing key may hold an id, and each key has its own meters. */
    private static final int MOST_KEYS_OF_TYPE = 20;

    private final Map<String, Long> keysByType = new ConcurrentHashMap<>();
    private final MeterRegistry registry;
    private final SampledGauges gauges;
    private final Map<String, Map<String, DestinationMeters>> destinations = new ConcurrentHashMap<>();
    private final Map<String, QueueMeters> queues = new ConcurrentHashMap<>();
    private volatile String system = MetricNames.RABBITMQ;

    private TidingsMetrics(MeterRegistry registry) {
        this.registry = registry;
        this.gauges = new SampledGauges(registry);
    }

    public static TidingsMetrics of(MeterRegistry registry) {
        return new TidingsMetrics(registry);
    }

    @Override
    public void brokerChosen(String system) {
        this.system = system;
    }

    @Override
    public void published(OutgoingMessage message, PublishOutcome outcome, Duration took) {
        destination(message).published(outcome, took);
    }

    /**
     * Replies and dead letters go directly to queues, of which other services may have many. These queues share one
     * destination.
     */
    private DestinationMeters destination(OutgoingMessage message) {
        var exchange = message.exchange();
        var key = exchange.isEmpty() ? "" : message.routingKey();
        var byKey = destinations.get(exchange);
        var known = byKey == null ? null : byKey.get(key);
        if (known != null) return known;
        var type = message.properties().type();
        boolean hasTooMany = type != null && keysByType.merge(type, 1L, Long::sum) > MOST_KEYS_OF_TYPE;
        return destinations
                .computeIfAbsent(exchange, name -> new ConcurrentHashMap<>())
                .computeIfAbsent(
                        hasTooMany ? "#" : key,
                        name -> new DestinationMeters(
                                registry, system, exchange.isEmpty() ? defaultExchange() : exchange + ":" + name));
    }

    private String defaultExchange() {
        return system.equals(MetricNames.RABBITMQ) ? "amq.default" : "(default)";
    }

    @Override
    public void delivered(IncomingMessage message) {
        queue(message.queue()).delivered();
    }

    @Override
    public void attempted(EndedAttempt attempt) {
        queue(attempt.queue()).attempted(attempt);
    }

    @Override
    public void stored(IncomingMessage message, Failure failure) {
        queue(message.queue()).stored(failure);
    }

    @Override
    public void sampled(Sample sample) {
        sample.queues().stream().map(QueueSample::queue).forEach(this::queue);
        gauges.update(sample);
    }

    private QueueMeters queue(String name) {
        var known = queues.get(name);
        return known == null ? queues.computeIfAbsent(name, queue -> new QueueMeters(registry, system, queue)) : known;
    }
}
