package dev.tidings.postgres.internal.due;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One query finds the queues that must poll. */
class DueQueuesTest {

    private static final String LATER = "now() + interval '1 hour'";
    private static final String OVERDUE = "now() - interval '1 hour'";
    private static final Duration SECOND = Duration.ofSeconds(1);

    @RegisterExtension
    final World world = new World();

    /** A message behind another may have lost its predecessor, which only a claim finds out. */
    @Test
    void only_queues_with_due_or_blocked_messages_are_named() throws SQLException {
        world.kept("due", "RETRY", "m1", "chair", false, OVERDUE);
        world.kept("blocked", "BEHIND", "m2", "chair", true, LATER);
        world.kept("later", "RETRY", "m3", "chair", false, LATER);
        world.kept("dead", "DEAD", "m4", "chair", false, LATER);
        world.kept("of another service", "RETRY", "m5", "chair", false, OVERDUE);
        var returns = world.store().unhandled().returns();
        var queues = Set.of("due", "blocked", "later", "dead", "empty");

        assertThat(returns.dueQueues(queues, SECOND)).containsExactlyInAnyOrder("due", "blocked");
        assertThat(returns.dueQueues(queues, SECOND))
                .as("a search from the floor")
                .containsExactlyInAnyOrder("due", "blocked");
    }

    @Test
    void a_message_below_the_floor_is_found_and_its_queue_is_forgotten_afterwards() throws SQLException {
        var returns = world.store().unhandled().returns();
        var queues = Set.of("moves.queue");
        assertThat(returns.dueQueues(queues, SECOND)).isEmpty();

        world.kept("moves.queue", "RETRY", "m1", "chair", false, OVERDUE);
        await().until(() -> returns.dueQueues(queues, SECOND).equals(queues));

        world.execute("delete from {schema}.unhandled");
        await().until(() -> returns.dueQueues(queues, SECOND).isEmpty());
    }

    @Test
    void a_store_with_only_later_work_lets_all_loops_rest() throws SQLException {
        world.start(application -> application.types(Moved.class))
                .inTransaction(tx -> tx.schedule(Duration.ofHours(1), new Moved("chair", 1)));

        assertThat(world.store().dueWork().find(Set.of("idle"), Set.of(new SagaStore.Definition("order", 1)), SECOND))
                .isEqualTo(new DueWork.Found(Set.of(), false, false, false));
    }
}
