package dev.tidings.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.MessageHandler;
import dev.tidings.PublishOptions;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.QueueDepth;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The metrics of an application that runs in memory. */
class TidingsMetricsTest {

    private static final String QUEUE = "tower.queue";

    @EventType("bell.rung")
    record BellRung(@Subject String bell) {}

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final Tidings.Builder builder = Tidings.builder()
            .source("urn:test:tower")
            .broker(InMemoryBroker.create().connect())
            .store(InMemoryStore.create())
            .format(CloudEventsJson.format())
            .listener(TidingsMetrics.of(registry));
    private Tidings tidings = builder.build();

    private void start(MessageHandler<BellRung> handler) {
        tidings = builder.subscribe(
                        Subscription.of(QUEUE).on(BellRung.class, handler).retry(Backoff.none()))
                .build();
        tidings.start();
    }

    @AfterEach
    void close() {
        tidings.close();
    }

    private double count(String name, String... tags) {
        var counter = registry.find(name).tags(tags).counter();
        return counter == null ? 0 : counter.count();
    }

    private long timed(String name, String... tags) {
        var timer = registry.find(name).tags(tags).timer();
        return timer == null ? 0 : timer.count();
    }

    @Test
    void a_handled_event_is_counted_and_timed() {
        start((message, tx) -> {});

        tidings.inTransaction(tx -> tx.publish(new BellRung("north")));

        await().until(() -> timed(MetricNames.CRITICAL_TIME) == 1);
        assertThat(count(MetricNames.SENT_MESSAGES, MetricNames.DESTINATION, "bell.events:bell.rung"))
                .isEqualTo(1);
        assertThat(count(MetricNames.CONSUMED_MESSAGES, MetricNames.DESTINATION, QUEUE))
                .isEqualTo(1);
        assertThat(timed(MetricNames.PROCESS_DURATION, MetricNames.ERROR_TYPE, "none"))
                .isEqualTo(1);
    }

    @EventType(value = "bell.cast", routingKey = "bell.*")
    record BellCast() {}

    @Test
    void further_routing_keys_of_a_type_share_their_meters() {
        tidings = builder.subscribe(Subscription.of(QUEUE).on(BellCast.class, (message, tx) -> {}))
                .build();
        tidings.start();

        for (int i = 0; i < 50; i++)
            tidings.publisher().publish(new BellCast(), PublishOptions.none().routingKey("bell." + i));

        await().until(() -> count(MetricNames.SENT_MESSAGES, MetricNames.DESTINATION, "bell.events:#") == 30);
    }

    @Test
    void a_dead_letter_is_counted_by_queue_and_reason() {
        start((message, tx) -> {
            throw new IllegalStateException("the rope is torn");
        });

        tidings.publisher().publish(new BellRung("north"));

        await().until(() ->
                count(MetricNames.DEAD_LETTERS, MetricNames.DESTINATION, QUEUE, MetricNames.REASON, "handler-failed")
                        == 1);
        assertThat(timed(MetricNames.PROCESS_DURATION, MetricNames.ERROR_TYPE, IllegalStateException.class.getName()))
                .isEqualTo(1);
    }

    @Test
    void a_duplicate_is_counted_and_not_timed() {
        start((message, tx) -> {});
        var same = PublishOptions.none().id("the-same").time(Instant.now());

        for (int i = 0; i < 2; i++) tidings.publisher().publish(new BellRung("north"), same);

        await().until(() -> count(MetricNames.DUPLICATES) == 1 && timed(MetricNames.CRITICAL_TIME) == 1);
        assertThat(timed(MetricNames.PROCESS_DURATION)).isEqualTo(1);
    }

    @Test
    void every_place_has_a_gauge_before_anything_waits() {
        start((message, tx) -> {});

        await().until(() -> registry.find(MetricNames.PENDING).gauges().size() >= 5);
        assertThat(registry.find(MetricNames.PENDING).gauges())
                .allSatisfy(gauge -> assertThat(gauge.value()).isZero());
        assertThat(count(MetricNames.DEAD_LETTERS)).isZero();
        assertThat(registry.find(MetricNames.SUBSCRIPTION_EXPECTED)
                        .tag(MetricNames.DESTINATION, QUEUE)
                        .gauge())
                .isNotNull();
    }

    @Test
    void distinct_ids_and_subjects_add_no_series() {
        start((message, tx) -> {});
        ring(0);
        await().until(() -> timed(MetricNames.CRITICAL_TIME) == 1);
        await().until(() -> registry.find(MetricNames.PENDING).gauges().size() >= 5);
        var before = registry.getMeters().stream().map(Meter::getId).toList();

        for (int i = 1; i <= 10_000; i++) ring(i);

        await().atMost(2, TimeUnit.MINUTES).until(() -> timed(MetricNames.CRITICAL_TIME) == 10_001);
        assertThat(registry.getMeters()).extracting(Meter::getId).containsExactlyInAnyOrderElementsOf(before);
    }

    private void ring(int bell) {
        tidings.publisher().publish(new BellRung("bell-" + bell));
    }

    @Test
    void the_broker_names_the_system() {
        builder.broker(new ForwardingBroker(InMemoryBroker.create().connect()) {
            @Override
            public String system() {
                return "postgresql";
            }
        });
        start((message, tx) -> {});

        tidings.publisher().publish(new BellRung("north"));

        await().until(() -> count(MetricNames.SENT_MESSAGES, MetricNames.SYSTEM, "postgresql") == 1);
        await().until(() -> count(MetricNames.CONSUMED_MESSAGES, MetricNames.SYSTEM, "postgresql") == 1);
    }

    @Test
    void an_age_from_the_broker_is_exact_and_makes_the_queue_late() {
        builder.broker(new ForwardingBroker(InMemoryBroker.create().connect()) {
            @Override
            public Map<String, QueueDepth> depths(Collection<String> queues) {
                return Map.of(QUEUE, new QueueDepth(3, 2));
            }

            @Override
            public Map<String, Duration> ages(Collection<String> queues) {
                return Map.of(QUEUE, Duration.ofSeconds(90));
            }
        });

        start((message, tx) -> {});

        await().untilAsserted(() -> assertThat(registry.find(MetricNames.OLDEST_AGE)
                        .tag(MetricNames.CERTAINTY, "exact")
                        .gauges())
                .anyMatch(gauge -> gauge.value() == 90));
        assertThat(tidings.troubles()).anyMatch(trouble -> trouble.code().equals("queue-late"));
    }
}
