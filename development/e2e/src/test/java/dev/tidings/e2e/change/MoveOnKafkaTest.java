package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.e2e.kafka.SharedKafka;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MoveOnKafkaTest extends MoveCases {
    MoveOnKafkaTest() {
        super(Transport.KAFKA);
    }

    @Test
    @Tag("release-large")
    void the_group_of_another_program_is_refused_as_a_former_queue() throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", SharedKafka.servers()))) {
            admin.alterConsumerGroupOffsets(
                            bank.queue("a"), Map.of(new TopicPartition(bank.name, 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }

        assertThatThrownBy(() -> bank.start(bank.on("b", Bank.Paid.class).formerly(bank.queue("a"))))
                .hasMessageContaining("never recorded");
    }
}
