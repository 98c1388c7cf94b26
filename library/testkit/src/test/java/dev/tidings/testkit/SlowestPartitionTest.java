package dev.tidings.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.inbox.SlowestPartition;
import dev.tidings.spi.Environment;
import dev.tidings.spi.QueueDepth;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SlowestPartitionTest {
    @Test
    void the_inbox_follows_the_oldest_waiting_message_and_stands_still_while_that_is_unknown() {
        try (var partitioned = new ForwardingBroker(InMemoryBroker.create().connect()) {
            @Override
            public Set<Capability> capabilities() {
                return Set.of(Capability.KEYS);
            }

            @Override
            public Map<String, Duration> ages(Collection<String> queues) {
                return Map.of("behind", Duration.ofDays(10));
            }

            @Override
            public Map<String, QueueDepth> depths(Collection<String> queues) {
                return Map.of("behind", new QueueDepth(5, 1), "empty", new QueueDepth(0, 1));
            }
        }) {
            var newest = Instant.now().minusSeconds(60);

            var progress = new SlowestPartition(partitioned, Environment.system())
                    .apply(Map.of("behind", newest, "empty", newest, "silent", newest));

            assertThat(progress).containsEntry("empty", newest).containsEntry("silent", Instant.EPOCH);
            assertThat(progress.get("behind"))
                    .isBetween(newest.minus(Duration.ofDays(10)), newest.minus(Duration.ofDays(9)));
        }
    }
}
