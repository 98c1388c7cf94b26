package dev.tidings.postgres.internal.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Tidings;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.OrderState;
import dev.tidings.postgres.fixtures.Orders.ReserveGoods;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.saga.Steps;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Replies that wait in the queue of a saga share transactions. */
@Tag("faults")
class SagaBatchesTest {

    private static final int ORDERS = 40;
    private static final String REPLIES = "saga.order.1.replies";

    @RegisterExtension
    final World world = new World();

    private final OrderServices services = new OrderServices(world);
    private final CompletableFuture<Boolean> allReplied = new CompletableFuture<>();

    @Test
    void waiting_replies_share_transactions() {
        replyTogether(services.orders(saga("none")));

        await().until(() -> services.ends().size() == ORDERS);
        assertThat(transactions()).isLessThan(ORDERS);
    }

    @Test
    void a_saga_that_fails_undoes_no_other() {
        replyTogether(services.orders(saga("order20")));

        await().until(() -> services.ends().size() == ORDERS - 1);
        assertThat(world.texts("select key from {schema}.saga where status = 'RUNNING'"))
                .containsExactly("order20");
    }

    @Test
    void two_replies_to_one_saga_take_turns() {
        var orders = services.orders(
                Orders.begun(1).parallel(both -> reserving(reserving(both, "here", "none"), "there", "none")));
        replyTogether(orders, 2);

        await().until(() -> services.ends().size() == ORDERS);
        assertThat(world.count("select count(*) from {schema}.unhandled")).isZero();
    }

    @Test
    void a_saga_with_a_local_step_keeps_a_transaction_for_each_reply() {
        var saga = saga("none").local("note", (state, tx) -> state);
        try (var orders = services.orders(saga)) {
            for (int i = 0; i < ORDERS; i++) OrderServices.place(orders, "order" + i, 1);
            await().until(() -> world.count("select count(*) from {schema}.saga") == ORDERS);
        }
        services.goods();
        await().until(() -> world.broker().waiting(REPLIES) == ORDERS);
        allReplied.complete(true);

        services.orders(saga);

        await().until(() -> services.ends().size() == ORDERS);
        assertThat(transactions()).isEqualTo(ORDERS);
    }

    private long transactions() {
        return world.count("select count(distinct xmin::text) from {schema}.saga");
    }

    /** The first replies hold all threads until the others wait. */
    private void replyTogether(Tidings orders) {
        replyTogether(orders, 1);
    }

    private void replyTogether(Tidings orders, int replies) {
        services.goods();
        for (int i = 0; i < ORDERS; i++) OrderServices.place(orders, "order" + i, 1);
        await().until(() -> world.broker().waiting(REPLIES) + world.broker().unsettled(REPLIES) == replies * ORDERS);
        allReplied.complete(true);
    }

    private Saga<OrderState> saga(String failing) {
        return reserving(Orders.begun(1), "goods", failing);
    }

    private <T extends Steps<OrderState, T>> T reserving(T steps, String name, String failing) {
        return steps.step(
                name,
                ReserveGoods.class,
                s -> new ReserveGoods(s.order(), s.quantity()),
                step -> step.timeout(Orders.ENDLESS_PATIENCE).readOnly().onReply((s, reply) -> {
                    allReplied.join();
                    if (s.order().equals(failing)) throw new IllegalStateException("broken");
                    return Outcome.proceed(s);
                }));
    }
}
