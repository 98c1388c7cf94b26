package dev.tidings.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.internal.broker.ReaderTag;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.QueueDepth;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import dev.tidings.testkit.contract.broker.Names;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("release-large")
class GroupMembersTest {

    /** A developer has killed the service, and has started it on a new database. */
    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void a_member_that_no_longer_polls_is_not_listed_beside_its_successor(String protocol) {
        var names = Names.fresh();
        var builder = SharedKafka.builder().consumer(Map.of("group.protocol", protocol));
        try (var former = builder.cluster();
                var broker = builder.build()) {
            broker.start();
            BrokerSteps.declared(broker, names.topology());
            var tag = new ReaderTag(1, false, "urn:former", "store");
            former.settings().tags().put(names.queue(), () -> tag);
            var readers = broker.admin().readers();
            try (var member = former.settings().newMember(names.queue())) {
                member.subscribe(List.of(names.exchange()));
                await().ignoreException(NoOffsetForPartitionException.class).until(() -> {
                    member.assignment().forEach(id -> member.seek(id, 0));
                    member.poll(Duration.ofMillis(50));
                    return !member.assignment().isEmpty()
                            && readers.of(Set.of(names.queue())).containsValue(Set.of(tag));
                });

                broker.consume(names.queue(), 1, Delivery::ack);

                await().until(() -> broker.depths(List.of(names.queue())).containsValue(new QueueDepth(0, 2)));
                assertThat(readers.of(Set.of(names.queue()))).isEmpty();
            }
        }
    }
}
