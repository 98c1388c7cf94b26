package dev.tidings.postgres.internal.outbox;

import static dev.tidings.postgres.fixtures.Mover.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.RelaySettings;
import dev.tidings.postgres.fixtures.DeadRows;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.Mover;
import dev.tidings.postgres.fixtures.World;
import java.sql.SQLException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The relay searches a wide gap as a range, and asks for narrow ones by id. Order holds between the two. */
class WideGapTest {

    @RegisterExtension
    final World world = new World();

    @Test
    void the_last_message_of_a_large_transaction_comes_last() throws SQLException {
        int last = 3 * RelaySettings.DEFAULT.batch();
        try (var mover = new Mover(world.store(), UnaryOperator.identity());
                var slow = world.dataSource().getConnection()) {
            slow.setAutoCommit(false);
            var tx = mover.tidings().join(slow);
            numbers(1, last - 1).forEach(number -> tx.publish(new Moved("chair", number)));
            letTheRelayMissThem();
            tx.publish(new Moved("chair", last));
            letTheRelayMissThem();

            slow.commit();

            await().until(() -> mover.heard().size() == last);
            assertThat(mover.heard()).isEqualTo(numbers(1, last));
        }
    }

    private void letTheRelayMissThem() throws SQLException {
        world.execute(DeadRows.insert(1));
        await().until(() -> world.outboxDepth() == 0);
    }
}
