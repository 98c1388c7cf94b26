package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.Names;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** RabbitMQ 4.3 would take back a part of the deliveries at a consumer timeout. Its argument prevents that. */
@Tag("rabbitmq")
@Tag("faults")
class ConsumerTimeoutTest {

    private final RabbitNode node = RabbitNode.shared();

    @Test
    void only_the_consumer_of_an_ordered_queue_asks_for_no_timeout() throws Exception {
        var ordered = Names.fresh().queue();
        var other = Names.fresh().queue();
        try (var broker = PatientClient.builder(node.uri()).build()) {
            broker.start();
            broker.declare(Topology.empty().orderedQueue(ordered).queue(other))
                    .toCompletableFuture()
                    .get();

            broker.consume(ordered, 1, delivery -> {});
            broker.consume(other, 1, delivery -> {});

            var consumers = await().until(() -> consumersOf(ordered, other), lines -> lines.size() == 2);
            assertThat(consumers)
                    .filteredOn(line -> line.contains("x-consumer-timeout"))
                    .singleElement()
                    .asString()
                    .contains(ordered, "2147483647");
        }
    }

    private List<String> consumersOf(String one, String other) {
        return node.ctl("list_consumers", "queue_name", "arguments")
                .lines()
                .filter(line -> line.contains(one) || line.contains(other))
                .toList();
    }
}
