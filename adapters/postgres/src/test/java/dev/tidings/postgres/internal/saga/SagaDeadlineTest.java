package dev.tidings.postgres.internal.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.Confirmed;
import dev.tidings.postgres.fixtures.Orders.Rejected;
import dev.tidings.postgres.fixtures.Orders.ReserveGoods;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.Outcome;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The deadline of a saga passes while its replies wait. */
@Tag("faults")
class SagaDeadlineTest {

    private static final String REPLIES = "saga.order.1.replies";
    private static final int ANSWERED = 15;

    @RegisterExtension
    final World world = new World();

    private final OrderServices services = new OrderServices(world);

    @Test
    void replies_that_waited_during_a_pause_come_before_the_deadline() throws Exception {
        var goods = services.goods();
        goods.pauses().pause(REPLIES, "maintenance");
        var orders = services.orders(Orders.begun(1)
                .deadline(Duration.ofHours(1))
                .step(
                        "goods",
                        ReserveGoods.class,
                        s -> new ReserveGoods(s.order(), s.quantity()),
                        step -> step.onReply((s, reply) -> Outcome.proceed(s))
                                .timeout(Orders.ENDLESS_PATIENCE)
                                .readOnly()));
        IntStream.range(0, ANSWERED).forEach(n -> OrderServices.place(orders, "o" + n, 1));
        await().until(() -> world.broker().waiting(REPLIES) == ANSWERED);
        goods.close();
        OrderServices.place(orders, "unanswered", 1);
        await().until(() -> world.count("select count(*) from {schema}.saga") == ANSWERED + 1);

        passDeadlines();
        await().until(() -> world.broker().waiting(REPLIES) == 2 * ANSWERED + 1);
        var waitingSince = world.time("select now()");
        await().until(() -> world.time("select now()").isAfter(waitingSince.plusSeconds(3)));
        orders.pauses().resume(REPLIES);

        await().until(() -> services.ends().size() == ANSWERED + 1);
        assertThat(services.ends())
                .filteredOn(end -> !(end instanceof Confirmed))
                .containsExactly(new Rejected("unanswered", "its deadline has passed"));
    }

    @Test
    void a_step_whose_reply_a_frozen_instance_holds_is_undone_once() throws SQLException {
        var saga = Orders.saga(1).deadline(Duration.ofHours(1));
        var frozen = new FrozenOnReply();
        services.goods();
        var slow = world.start(application -> application.saga(saga).interceptor(frozen));
        OrderServices.place(slow, "o1", 1);
        await().until(frozen.holds::isDone);
        services.orders(saga);

        passDeadlines();
        await().until(() -> !services.ends().isEmpty());
        frozen.thawed.complete(true);

        await().until(() -> world.broker().waiting(REPLIES) + world.broker().unsettled(REPLIES) == 0);
        assertThat(services.ends()).containsExactly(new Rejected("o1", "its deadline has passed"));
        assertThat(services.effects("o1")).containsExactly("reserve", "release");
        assertThat(world.texts("select status from {schema}.saga")).containsExactly("COMPENSATED");
    }

    /** Without a new revision, a look at the outbox that is under way would write the old deadline back. */
    private void passDeadlines() throws SQLException {
        world.execute("""
            update {schema}.saga
               set progress = progress || '{"deadline": "2020-01-01T00:00:00Z"}', due_at = now(),
                   revision = revision + 1""");
    }

    private static final class FrozenOnReply implements MessageInterceptor {
        final CompletableFuture<Boolean> holds = new CompletableFuture<>();
        final CompletableFuture<Boolean> thawed = new CompletableFuture<>();

        @Override
        public void handling(Message<?> message, Next next) throws Exception {
            if (message.data() instanceof ReserveGoods.Reserved) {
                holds.complete(true);
                thawed.get();
            }
            next.run();
        }
    }
}
