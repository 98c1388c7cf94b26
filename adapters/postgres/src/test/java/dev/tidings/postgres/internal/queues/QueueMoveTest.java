package dev.tidings.postgres.internal.queues;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.testkit.ForwardingBroker;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class QueueMoveTest {
    @RegisterExtension
    final World world = new World();

    @Test
    void a_move_fails_if_an_instance_starts_meanwhile() throws SQLException {
        var schema = world.schema() + "_moving";
        world.execute(PostgresBroker.script(schema));
        try (var late = PostgresBroker.builder(world.dataSource())
                        .schema(schema)
                        .build();
                var target = new ForwardingBroker(world.broker().connect()) {
                    @Override
                    public void start() {
                        super.start();
                        late.start();
                        await().until(late::takesMessages);
                    }
                }) {
            assertThatThrownBy(() -> PostgresBroker.move(world.dataSource(), schema, target))
                    .hasMessageContaining("still use the queues");
        } finally {
            world.execute("drop schema " + schema + " cascade");
        }
    }
}
