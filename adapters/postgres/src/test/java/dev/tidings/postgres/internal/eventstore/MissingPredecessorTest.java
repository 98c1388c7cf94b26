package dev.tidings.postgres.internal.eventstore;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.deadletter.UnhandledViews.RetriesStatus;
import dev.tidings.internal.store.Claimed;
import dev.tidings.postgres.fixtures.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Messages that wait although no message is before them, for example because a person deleted it. */
class MissingPredecessorTest {

    private static final String QUEUE = "moves.queue";
    private static final String LATER = "now() + interval '1 hour'";
    private static final String OVERDUE = "now() - interval '1 hour'";

    @RegisterExtension
    final World world = new World();

    @Test
    void a_message_without_a_predecessor_is_found_among_many() throws SQLException {
        world.kept("another.queue", "RETRY", "of another queue", "m", true, LATER);
        world.kept(QUEUE, "RETRY", "not in order", "m", false, LATER);
        world.kept(QUEUE, "DISCARDED", "given up", "m", true, LATER);
        for (int i = 10; i < 70; i++) waitsRightly("a" + i);
        world.kept(QUEUE, "BEHIND", "first", "m", true, LATER);
        world.kept(QUEUE, "BEHIND", "second", "m", true, LATER);
        waitsRightly("z");

        var returns = world.store().unhandled().returns();
        var claimed = new ArrayList<Claimed>();
        for (int look = 0; look < 10; look++)
            claimed.addAll(returns.claim(QUEUE, 10, 1, Duration.ofMinutes(10)).claims());

        assertThat(claimed)
                .extracting(each -> Objects.requireNonNull(each.message().key()).id())
                .containsExactly("first");
    }

    private void waitsRightly(String subject) throws SQLException {
        world.kept(QUEUE, "RETRY", subject + "1", subject, true, LATER);
        world.kept(QUEUE, "BEHIND", subject + "2", subject, true, LATER);
    }

    @Test
    void the_status_counts_messages_that_are_stuck() throws SQLException {
        world.kept(QUEUE, "RETRY", "stuck 1, in no order", "lamp", false, OVERDUE);
        world.kept(QUEUE, "RETRY", "stuck 2, suspect", "lamp", false, OVERDUE);
        world.execute("update {schema}.unhandled set attempts = 2 where message_id like '%suspect'");
        world.kept(QUEUE, "DISCARDED", "given up", "chair", true, LATER);
        world.kept(QUEUE, "RETRY", "stuck 3, the first in order", "chair", true, OVERDUE);
        world.kept(QUEUE, "RETRY", "in no order", "table", false, LATER);
        world.kept(QUEUE, "RETRY", "stuck 4, the first in order", "table", true, OVERDUE);
        world.kept(QUEUE, "BEHIND", "stuck 5, behind nothing", "sofa", true, LATER);
        world.kept(QUEUE, "RETRY", "waits for its time", "bed", true, LATER);
        world.kept(QUEUE, "BEHIND", "waits for that", "bed", true, LATER);
        world.kept(QUEUE, "RETRY", "would be due, but for that", "bed", true, OVERDUE);
        world.kept(QUEUE, "DEAD", "dead", "floor", true, LATER);

        var status = world.store().retries().status(ALL);

        assertThat(status).isEqualTo(new RetriesStatus(6, 1, 2, 5, 1, Objects.requireNonNull(status.oldest())));
    }
}
