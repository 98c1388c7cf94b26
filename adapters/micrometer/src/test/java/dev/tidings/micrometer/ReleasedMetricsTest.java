package dev.tidings.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.BrokerStatus;
import dev.tidings.CircuitBreaker;
import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.fixtures.Surface;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.micrometer.TidingsMetricsTest.BellRung;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.monitoring.QueueSample;
import dev.tidings.spi.monitoring.Sample;
import dev.tidings.spi.store.Backlog;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Alerts and dashboards that follow the manual of a release keep working. */
class ReleasedMetricsTest {

    private static final String QUEUE = "tower.queue";
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final TidingsMetrics metrics = TidingsMetrics.of(registry);

    @Test
    void released_metrics_keep_their_names_units_and_tags() throws IOException {
        handleAnEvent();
        reportEachFailedPublish();
        reportEachBacklog();

        var surface = new Surface("metrics");
        registry.forEachMeter(meter -> {
            var id = meter.getId();
            // Prometheus appends type and unit to the name.
            surface.add(id.getName(), id.getType() + ":" + (id.getBaseUnit() == null ? "no-unit" : id.getBaseUnit()));
            for (var tag : id.getTags()) surface.add(id.getName(), tag.getKey(), tag.getKey() + "=" + tag.getValue());
        });
        surface.assertKeepsReleases();
    }

    /** A query such as {@code rate(tidings_retries_total[5m]) / rate(messaging_client_consumed_messages_total[5m])}. */
    @Test
    void the_meters_of_a_queue_name_their_operation_and_still_have_equal_labels() {
        handleAnEvent();

        var labels = registry.get(MetricNames.CONSUMED_MESSAGES).meter().getId().getTags();
        assertThat(labels).contains(Tag.of("messaging.operation.name", "process"));
        for (var name : List.of(
                MetricNames.RETRIES,
                MetricNames.DUPLICATES,
                MetricNames.CRITICAL_TIME,
                MetricNames.DEAD_LETTERS,
                MetricNames.PROCESS_DURATION))
            assertThat(registry.get(name).meter().getId().getTags())
                    .filteredOn(tag -> !List.of("reason", "error.type").contains(tag.getKey()))
                    .isEqualTo(labels);
    }

    private void handleAnEvent() {
        try (var tidings = Tidings.builder()
                .source("urn:test:tower")
                .broker(InMemoryBroker.create().connect())
                .store(InMemoryStore.create())
                .format(CloudEventsJson.format())
                .listener(metrics)
                .subscribe(Subscription.of(QUEUE).on(BellRung.class, (message, tx) -> {}))
                .build()) {
            tidings.start();
            tidings.publisher().publish(new BellRung("north"));
            await().until(() -> Stream.of(
                            MetricNames.OPERATION_DURATION, MetricNames.PROCESS_DURATION, MetricNames.BROKER_CONNECTED)
                    .allMatch(name -> registry.find(name).meter() != null));
        }
    }

    private void reportEachFailedPublish() {
        var reply = new OutgoingMessage("", QUEUE, MessageProperties.none(), new byte[0]);
        metrics.published(reply, new PublishOutcome.Unroutable("", QUEUE), SECOND);
        metrics.published(reply, new PublishOutcome.Refused("full"), SECOND);
        metrics.published(reply, new PublishOutcome.NotSent("closed"), SECOND);
        metrics.published(reply, new PublishOutcome.Unknown(SECOND), SECOND);
    }

    private void reportEachBacklog() {
        var queues = Stream.of(QueueSample.Certainty.values())
                .map(certainty -> new QueueSample.Age(SECOND, certainty))
                .<QueueSample>map(age -> new BusyQueue(QUEUE, 1, CircuitBreaker.State.OPEN, 1L, age, SECOND))
                .toList();
        var backlogs = Stream.of(Backlog.Place.values())
                .map(place -> new Backlog(place, "", 1, SECOND))
                .toList();
        var troubles = Stream.of(TroubleKind.values())
                .map(kind -> kind.at(QUEUE, 1, "a reason"))
                .toList();
        metrics.sampled(new BusyService(new BrokerStatus.Connected("here"), queues, backlogs, 1, troubles));
    }

    private record BusyService(
            BrokerStatus broker,
            List<QueueSample> queues,
            List<Backlog> backlogs,
            Integer lanes,
            List<Trouble> troubles)
            implements Sample {}

    private record BusyQueue(
            String queue,
            int busyHandlers,
            CircuitBreaker.State circuitBreaker,
            Long waiting,
            QueueSample.Age oldest,
            Duration ageBudget)
            implements QueueSample {}
}
