package dev.tidings.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.postgres.fixtures.World;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** H33: held rows cost little, and each of them leaves in the end. */
@Tag("release-large")
class HeldRowsTest {

    private static final int SUBJECTS = 5;
    private static final int ROWS = 1_500;

    @CommandType("stock.move")
    record Move(@Subject String shelf, String item) implements Command<Move.Reply> {
        record Reply() {}
    }

    @RegisterExtension
    final World world = new World();

    @Test
    void for_a_missing_queue_few_rows_are_tried() throws Exception {
        sendToNobody(ROWS);

        await().until(() ->
                world.count("select min(most) from (select max(attempts)::bigint as most from {schema}.outbox"
                                + " group by lane) lanes")
                        >= 3);

        assertThat(world.count("select count(*) from {schema}.outbox where attempts = 1"))
                .isGreaterThan(ROWS / 4);
    }

    @Test
    void when_the_queue_appears_rows_of_all_subjects_leave() throws Exception {
        sendToNobody(ROWS);

        world.start(application ->
                application.subscribe(Subscription.of("stock.queue").on(Move.class, (message, tx) -> {})));

        await().until(() -> world.outboxDepth() == 0);
    }

    @Test
    @Tag("sample")
    void only_the_first_row_of_a_subject_is_tried() throws Exception {
        sendToNobody(SUBJECTS);

        await().until(() -> world.count("select max(attempts)::bigint from (select attempts from {schema}.outbox"
                        + " where held_until < 'infinity') heads")
                >= 3);

        assertThat(world.count("select count(*) from {schema}.outbox where held_until = 'infinity' and attempts = 0"))
                .isEqualTo(ROWS - SUBJECTS);
        assertThat(world.longs("select count(*) from {schema}.outbox where held_until < 'infinity' group by subject"))
                .hasSize(SUBJECTS)
                .containsOnly(1L);
    }

    @Test
    @Tag("sample")
    void held_rows_leave_in_the_order_of_their_subject() throws Exception {
        sendToNobody(SUBJECTS);

        world.start(application -> application.subscribe(Subscription.of("stock.queue")
                .on(
                        Move.class,
                        (message, tx) -> world.effect(
                                tx::connection,
                                message.data().item(),
                                message.data().shelf()))
                .ordered()));

        await().until(() -> world.outboxDepth() == 0);
        await().until(() -> world.count("select count(*) from {schema}.effect") == ROWS);
        for (int subject = 0; subject < SUBJECTS; subject++) {
            int each = subject;
            assertThat(world.texts("select id from {schema}.effect where instance = 's" + subject + "' order by at"))
                    .isEqualTo(IntStream.range(0, ROWS)
                            .filter(order -> order % SUBJECTS == each)
                            .mapToObj(String::valueOf)
                            .toList());
        }
    }

    @Test
    @Tag("sample")
    void a_row_continues_after_its_predecessor_is_deleted() throws Exception {
        var sender = world.start(application -> application.types(Move.class));
        sender.inTransaction(tx -> {
            for (var order : List.of("first", "second", "third")) tx.send(new Move("s", order));
        });
        await().until(() -> world.count("select count(*) from {schema}.outbox where held_until = 'infinity'") == 2);

        world.execute("delete from {schema}.outbox where held_until < 'infinity'");

        await().until(() -> world.count("select count(*) from {schema}.outbox where held_until < 'infinity'") == 1);
        assertThat(world.outboxDepth()).isEqualTo(2);
    }

    private void sendToNobody(int subjects) throws Exception {
        var sender = world.start(application -> application.types(Move.class));
        sender.inTransaction(tx -> {
            for (int order = 0; order < ROWS; order++) tx.send(new Move("s" + order % subjects, String.valueOf(order)));
        });
        await().until(() -> world.count("select count(*) from {schema}.outbox where held_until is null") == 0);
    }
}
