package dev.tidings.postgres.internal.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.ConfigurationException;
import dev.tidings.Tidings;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.OrderState;
import dev.tidings.postgres.fixtures.Orders.ReserveGoods;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A deployment changes the steps of a saga, and keeps its version by mistake. */
@Tag("faults")
class SagaStepsChangedTest {

    @RegisterExtension
    final World world = new World();

    private final OrderServices services = new OrderServices(world);

    @Test
    void a_definition_without_the_step_of_a_running_saga_fails_the_start() {
        begin(services.orders(reserving("goods")));

        assertThatThrownBy(() -> services.orders(reserving("stock")))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("saga order version 1 o1", "step goods", "new version");
        assertThatThrownBy(() -> services.orders(Orders.begun(1).local("goods", (state, tx) -> state)))
                .hasMessageContaining("step goods");
    }

    @Test
    void a_saga_waits_for_an_instance_that_has_its_step() throws SQLException {
        var changed = startAfter(services.orders(reserving("goods")));

        services.goods();
        await().until(() -> world.count("select count(*) from {schema}.unhandled where reason = 'saga-state'") == 1);
        assertThat(world.deadLetters()).isZero();
        changed.close();
        var restored = services.orders(reserving("goods"));

        await().until(() -> OrderServices.saga(restored, "o1").status() == SagaStatus.COMPLETED);
    }

    @Test
    void a_saga_does_not_end_without_undoing_a_step_that_is_missing() throws SQLException {
        var changed = startAfter(services.orders(reserving("goods")));

        changed.sagas().request(OrderServices.saga(changed, "o1").id(), SagaRequest.CANCEL, "not wanted");

        await().until(() -> {
            var saga = OrderServices.saga(changed, "o1");
            return saga.failing() != null || saga.status().hasEnded();
        });
        assertThat(OrderServices.saga(changed, "o1").status()).isEqualTo(SagaStatus.RUNNING);
    }

    /** Lets the old instance begin a saga that the start of the changed one does not see, as in a rolling upgrade. */
    private Tidings startAfter(Tidings old) throws SQLException {
        begin(old);
        old.close();
        world.execute("update {schema}.saga set name = 'unseen'");
        var changed = services.orders(reserving("stock"));
        world.execute("update {schema}.saga set name = 'order'");
        return changed;
    }

    private void begin(Tidings orders) {
        OrderServices.place(orders, "o1", 1);
        await().until(() -> world.count("select count(*) from {schema}.saga") == 1);
    }

    private static Saga<OrderState> reserving(String name) {
        return Orders.begun(1)
                .step(
                        name,
                        ReserveGoods.class,
                        s -> new ReserveGoods(s.order(), s.quantity()),
                        step -> step.onReply((s, reply) -> Outcome.proceed(s))
                                .timeout(Orders.ENDLESS_PATIENCE)
                                .compensation(Orders.ReleaseGoods.class, s -> new Orders.ReleaseGoods(s.order())));
    }
}
