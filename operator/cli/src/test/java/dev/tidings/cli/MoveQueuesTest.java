package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.Topology;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
@Tag("faults")
class MoveQueuesTest {

    @Test
    void waiting_messages_move_once(Parts parts) throws SQLException {
        try {
            try (var queues =
                    PostgresBroker.builder(parts.dataSource()).schema("moving").build()) {
                queues.start();
                queues.declare(Topology.empty().queue("moving.queue"))
                        .toCompletableFuture()
                        .join();
                queues.publish(
                                new OutgoingMessage("", "moving.queue", MessageProperties.none(), new byte[1]),
                                null,
                                true)
                        .toCompletableFuture()
                        .join();

                assertThat(move(parts.operator()).err()).contains("still use the queues");
            }

            assertThat(move(parts.atDatabase()).exitCode()).isEqualTo(2);
            assertThat(move(parts.operator()).out()).contains("Moved messages: 1.");
            assertThat(move(parts.operator()).out()).contains("Moved messages: 0.");
        } finally {
            parts.execute("drop schema moving cascade");
        }
    }

    private static Operator.Outcome move(Operator operator) {
        return operator.run("move-queues", "--schema", "moving");
    }
}
