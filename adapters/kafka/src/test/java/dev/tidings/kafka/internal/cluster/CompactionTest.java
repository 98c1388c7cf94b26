package dev.tidings.kafka.internal.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Trouble;
import dev.tidings.kafka.OperatedQueue;
import dev.tidings.kafka.SharedKafka;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("faults")
class CompactionTest {
    @Test
    void a_service_reports_a_compacted_topic_until_it_says_that_this_is_meant() {
        try (var it = new OperatedQueue()) {
            it.consume().close();
            it.set("cleanup.policy", "compact");

            it.awaitTroubles(new Trouble(
                    "topic-compacted",
                    it.queue,
                    1,
                    null,
                    "its topic " + it.topic
                            + " is compacted, so Kafka may drop an unread record when its key gets a newer one"));
            it.restart();
            assertThatThrownBy(it.broker.admin().queues()::requireLossless)
                    .hasMessageContaining(it.queue + " would miss events");

            it.broker.close();
            it.broker = SharedKafka.builder()
                    .prefix(it.prefix)
                    .compactedTopics(it.topic)
                    .build();
            it.broker.start();
            BrokerSteps.declared(it.broker, it.topology);
            it.broker.admin().queues().requireLossless();
            it.consume();
            it.awaitTroubles();
        }
    }
}
