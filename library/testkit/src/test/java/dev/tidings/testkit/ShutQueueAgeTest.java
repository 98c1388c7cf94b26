package dev.tidings.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.internal.monitoring.ConsumerState;
import dev.tidings.internal.monitoring.LastEmpty;
import dev.tidings.internal.monitoring.QueueAges;
import dev.tidings.spi.Environment;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShutQueueAgeTest {

    private boolean isShut;

    @Test
    void a_consumer_that_does_not_fetch_never_takes_its_queue_for_empty() {
        try (var broker = InMemoryBroker.create().connect()) {
            broker.start();
            broker.declare(Topology.empty().queue("mails"));
            var ages = new QueueAges(
                    broker,
                    () -> List.of(new ConsumerState("mails", 0, null, null, List.of(), new LastEmpty(), isShut)),
                    Environment.system());
            assertThat(ages.now()).containsEntry("mails", Duration.ZERO);

            isShut = true;
            var unused =
                    broker.publish(new OutgoingMessage("", "mails", MessageProperties.none(), new byte[0]), null, true);
            await().until(() -> ages.now().getOrDefault("mails", Duration.ZERO).isPositive());
        }
    }
}
