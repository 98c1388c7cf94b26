package dev.tidings.postgres.internal.saga;

import static dev.tidings.postgres.internal.saga.Reviews.reviewed;
import static dev.tidings.saga.Outcome.proceed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.OrderState;
import dev.tidings.postgres.fixtures.Orders.Placed;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.saga.Reviews.Approved;
import dev.tidings.saga.Saga;
import dev.tidings.spi.InvalidMessageException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sagas are open, and the instance that consumes their events lacks their version. */
class MissingSagaVersionTest {

    @RegisterExtension
    final World world = new World();

    private final OrderServices services = new OrderServices(world);
    private final Reviews reviews = new Reviews(world);

    private static Saga<OrderState> keyedBy(int version, Function<Approved, String> key) {
        return Orders.begun(version)
                .waitFor(
                        "review",
                        OrderState::order,
                        wait -> wait.on(Approved.class, key, (s, event) -> proceed(s.charged(event.order())))
                                .withoutTimeout());
    }

    private void beginAndWithdraw(Saga<OrderState> saga) throws SQLException {
        try (var orders = services.orders(saga)) {
            for (var order : List.of("o1", "o2")) OrderServices.place(orders, order, 1);
            reviews.awaitOpen(2);
        }
        world.execute("update {schema}.saga_wait_step set seen_at = seen_at - interval '1 minute'");
    }

    @Test
    @Tag("release-large")
    void an_instance_that_has_stood_back_goes_on_when_the_later_version_is_withdrawn() throws Exception {
        var old = services.orders(keyedBy(1, Approved::order));
        for (int i = 0; i < 25; i++) OrderServices.place(old, "o" + i, 1);
        reviews.awaitOpen(25);
        services.orders(keyedBy(1, Approved::order), keyedBy(2, Approved::by)).close();
        // The broker chooses which instance begins a saga.
        world.execute("update {schema}.saga set version = 2 where key like 'o2_'");

        for (int i = 0; i < 20; i++) old.publisher().publish(new Approved("o" + i, "ada"));
        world.execute("update {schema}.saga_wait_step set seen_at = seen_at - interval '1 minute'");

        await().untilAsserted(() -> assertThat(services.ends()).hasSize(20));
    }

    @Test
    @Tag("faults")
    void an_event_that_the_returned_version_cannot_read_holds_up_no_other_and_can_be_replayed() throws Exception {
        var isBroken = new AtomicBoolean(true);
        var first = keyedBy(1, Approved::order);
        var second = keyedBy(2, event -> {
            if (isBroken.get() && event.by().equals("o1"))
                throw new InvalidMessageException(InvalidMessageException.Reason.INVALID_DATA, "a bug");
            return event.by();
        });
        beginAndWithdraw(second);
        try (var old = services.orders(first)) {
            old.publisher().publishAll(List.of(new Approved("ada", "o1"), new Approved("bob", "o2")));
            reviews.awaitKept(4);
        }

        var orders = services.orders(first, second);
        assertThat(reviews.end("o2")).isEqualTo("COMPLETED bob");
        await().until(() -> world.deadLetters() == 1);
        isBroken.set(false);
        orders.deadLetters().replay(world.count("select id from {schema}.unhandled where state = 'DEAD'"));

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED ada");
    }

    @Test
    @Tag("faults")
    void an_earlier_version_that_was_removed_during_a_rollout_loses_no_event() throws Exception {
        var first = keyedBy(1, Approved::by);
        var second = keyedBy(2, Approved::order);
        beginAndWithdraw(first);
        // The start sees no open saga, as if an old instance began them a moment later.
        world.execute("update {schema}.saga set status = 'COMPLETED'");
        try (var hasty = services.orders(second)) {
            world.execute("update {schema}.saga set status = 'RUNNING'");
            hasty.publisher().publish(new Approved("ada", "o1"));
            await().until(() -> world.count("select count(*) from {schema}.saga_event") > 0);
        }

        services.orders(first, second);

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED ada");
    }

    @Test
    @Tag("faults")
    void a_renamed_saga_is_reported_and_its_open_instances_end_under_the_former_name() throws Exception {
        beginAndWithdraw(reviewed(Orders.begun(1)));
        var renamed =
                Saga.named("purchase", 1, OrderState.class).startedBy(Placed.class, Placed::order, OrderState::of);

        try (var instance = services.orders(reviewed(renamed))) {
            await().until(() -> instance.troubles().toString().contains("saga-version-missing"));
        }

        services.orders(reviewed(Orders.begun(1))).publisher().publish(new Approved("o1", "ada"));
        assertThat(reviews.end("o1")).isEqualTo("COMPLETED ada");
    }
}
