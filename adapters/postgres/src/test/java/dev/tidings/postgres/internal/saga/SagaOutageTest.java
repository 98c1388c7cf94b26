package dev.tidings.postgres.internal.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Subscription;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.Confirmed;
import dev.tidings.postgres.fixtures.Orders.ReleaseGoods;
import dev.tidings.postgres.fixtures.Orders.Released;
import dev.tidings.postgres.fixtures.Orders.ReserveGoods;
import dev.tidings.postgres.fixtures.World;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Outages of the broker while a saga waits. */
@Tag("faults")
class SagaOutageTest {

    /** The timeout of the step during the outage. After the outage, its answer takes only a small part of this time. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** A timeout does not count if it is published so late. */
    private static final Duration LATE = Duration.ofSeconds(2);

    private static final String AWAITS_REPLY = "select count(*) from {schema}.saga_step where waiting_for = 'REPLY'";

    @RegisterExtension
    final World world = new World();

    private final OrderServices services = new OrderServices(world);

    @Test
    void h29_a_command_that_cannot_leave_does_not_time_out() throws Exception {
        services.goods();
        services.money();
        var orders = services.orders(Orders.steps(
                Orders.begun(1).local("outage", (s, tx) -> {
                    world.effect(tx::connection, s.order(), "outage");
                    world.broker().stop(); // also before the ack, so the first event comes again
                    return s;
                }),
                PATIENCE,
                Orders.ENDLESS_PATIENCE));
        OrderServices.place(orders, "o1", 1);

        await().until(() -> world.count("select count(*) from {schema}.saga") == 1);
        standStill(PATIENCE.plus(LATE));

        await().until(() -> services.ends().size() == 1);
        assertThat(services.ends()).containsExactly(new Confirmed("o1", "charge of o1"));
        assertThat(services.effects("o1")).containsExactly("outage", "reserve", "charge");
        assertThat(OrderServices.saga(orders, "o1").steps())
                .allSatisfy(step -> assertThat(step.attempt()).isLessThanOrEqualTo(1));
    }

    @Test
    void h29_a_reply_that_cannot_leave_is_waited_for() throws Exception {
        var orders = services.orders(Orders.steps(Orders.begun(1), PATIENCE, Orders.ENDLESS_PATIENCE));
        services.money();
        world.start(application -> application.subscribe(Subscription.of("goods.queue")
                .answer(ReserveGoods.class, (message, tx) -> {
                    world.effect(tx::connection, message.data().order(), "reserve");
                    await().until(() -> world.count(AWAITS_REPLY) == 1);
                    world.broker().stop();
                    return new ReserveGoods.Reserved();
                })
                .answer(ReleaseGoods.class, (message, tx) -> {
                    world.effect(tx::connection, message.data().order(), "release");
                    return new Released();
                })));
        OrderServices.place(orders, "o1", 1);

        await().until(() -> services.effects("o1").equals(List.of("reserve")));
        await().until(() ->
                world.count("select count(*) from {schema}.outbox where type = 'tidings.saga-timeout'") == 1);
        standStill(LATE);

        await().until(() -> services.ends().size() == 1);
        assertThat(services.ends()).containsExactly(new Confirmed("o1", "charge of o1"));
        assertThat(services.effects("o1")).containsExactly("reserve", "charge");
    }

    /** Ends the outage after this time. */
    private void standStill(Duration atLeast) {
        await().pollDelay(atLeast).until(() -> true);
        world.broker().start();
    }
}
