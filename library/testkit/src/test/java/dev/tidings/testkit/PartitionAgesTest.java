package dev.tidings.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.monitoring.ConsumerState;
import dev.tidings.internal.monitoring.HeldMessage;
import dev.tidings.internal.monitoring.LastEmpty;
import dev.tidings.internal.monitoring.QueueAges;
import dev.tidings.internal.trouble.Lookout;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.QueueDepth;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The oldest message of a queue waits in a partition that this instance has not fetched. */
class PartitionAgesTest {
    private static final String QUEUE = "tower";
    private static final Duration HOUR = Duration.ofHours(1);

    @Test
    void the_trends_show_the_age_that_the_broker_reports() {
        try (var broker = partitioned(Map.of(QUEUE, HOUR))) {
            assertThat(new QueueAges(broker, () -> holding(Duration.ZERO), Environment.system()).now())
                    .containsEntry(QUEUE, HOUR);
        }
    }

    @Test
    void a_fresh_delivery_does_not_stand_for_an_unknown_age() {
        try (var broker = partitioned(Map.of())) {
            assertThat(new QueueAges(broker, () -> holding(Duration.ZERO), Environment.system()).now())
                    .isEmpty();
        }
    }

    @Test
    void a_late_delivery_does_not_hide_an_older_message_from_the_health() {
        var work = new Lookout.Work(
                Set.of(QUEUE, QUEUE + ".dlq"),
                () -> holding(Duration.ofMinutes(2)),
                Map::of,
                Map::of,
                Map::of,
                List::of);
        try (var broker = partitioned(Map.of(QUEUE, HOUR))) {
            assertThat(new Lookout(broker, null, work, Environment.system()).all(HOUR))
                    .containsExactly(TroubleKind.QUEUE_LATE.late(QUEUE, 1, HOUR));
        }
    }

    private static List<ConsumerState> holding(Duration age) {
        var held = new HeldMessage(Instant.now().minus(age), null, null);
        return List.of(new ConsumerState(QUEUE, 1, null, null, List.of(held), new LastEmpty(), false));
    }

    private static Broker partitioned(Map<String, Duration> ages) {
        var client = InMemoryBroker.create().connect();
        client.start();
        return new ForwardingBroker(client) {
            @Override
            public Set<Capability> capabilities() {
                return Set.of(Capability.KEYS);
            }

            @Override
            public Map<String, QueueDepth> depths(Collection<String> queues) {
                return Map.of(QUEUE, new QueueDepth(5, 2));
            }

            @Override
            public Map<String, Duration> ages(Collection<String> queues) {
                return ages;
            }
        };
    }
}
