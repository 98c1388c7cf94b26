package dev.tidings.postgres.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.Charge;
import dev.tidings.postgres.fixtures.Orders.Confirmed;
import dev.tidings.postgres.fixtures.Orders.Refund;
import dev.tidings.postgres.fixtures.Orders.Rejected;
import dev.tidings.postgres.fixtures.Orders.ReserveGoods;
import dev.tidings.postgres.fixtures.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Participants of a saga: repeated answers, compensations, and external effects. */
@Tag("faults")
class AnswerTest {

    private static final String WAITING = "select count(*) from {schema}.unhandled";

    @RegisterExtension
    final World world = new World();

    private final OrderServices services = new OrderServices(world);

    @Test
    void h15_a_command_after_its_compensation_is_refused() throws Exception {
        var orders = services.orders(Orders.hurried());
        services.goods();
        var charges = new AtomicInteger();
        world.start(application -> application.subscribe(Subscription.of("money.queue")
                .retry(Backoff.fixed(Duration.ofHours(1)))
                .answer(Charge.class, (message, tx) -> {
                    if (charges.incrementAndGet() == 1) throw new IllegalStateException("not at home");
                    world.effect(tx::connection, message.data().order(), "charge");
                    return new Charge.Charged("late");
                })
                .answer(Refund.class, (message, tx) -> {
                    world.effect(tx::connection, message.data().order(), "refund");
                    return new Refund.Refunded();
                })));
        OrderServices.place(orders, "o1", 1);

        await().until(() -> services.ends().size() == 1);
        assertThat(services.ends()).containsExactly(new Rejected("o1", "money: no answer to one attempt"));
        lateCommandComesBack();
        await().until(() -> world.count(WAITING) == 0);
        assertThat(charges).hasValue(1);
        assertThat(services.effects("o1")).containsExactly("reserve", "release");
    }

    @Test
    void an_external_effect_is_undone_although_its_handler_failed() throws Exception {
        var orders = services.orders(Orders.hurried());
        services.goods();
        var bank = new ConcurrentLinkedQueue<String>();
        world.start(application -> application.subscribe(Subscription.of("money.queue")
                .retry(Backoff.fixed(Duration.ofHours(1)))
                .answerWithIntent(
                        Charge.class,
                        (message, tx) ->
                                world.effect(tx::connection, message.data().order(), "intend"),
                        (message, tx) -> {
                            bank.add("charged " + message.data().order());
                            throw new IllegalStateException("killed behind the bank's answer");
                        })
                .answer(Refund.class, (message, tx) -> {
                    bank.add("refunded " + message.data().order());
                    return new Refund.Refunded();
                })));
        OrderServices.place(orders, "o1", 1);

        await().until(() -> services.ends().size() == 1);
        assertThat(bank).containsExactly("charged o1", "refunded o1");
        lateCommandComesBack();
        await().until(() -> world.count(WAITING) == 0); // the command is refused
        assertThat(bank).hasSize(2);
        assertThat(services.effects("o1")).containsExactly("reserve", "intend", "release");
    }

    @Test
    void a_failed_intent_is_stored_again_before_the_call() throws Exception {
        var orders = services.orders();
        services.goods();
        var intents = new AtomicInteger();
        world.start(application -> application.subscribe(Subscription.of("money.queue")
                .retry(Backoff.fixed(Duration.ofMillis(10)))
                .answerWithIntent(
                        Charge.class,
                        (message, tx) -> {
                            world.effect(tx::connection, message.data().order(), "intend");
                            if (intents.incrementAndGet() == 1) throw new IllegalStateException("not now");
                        },
                        (message, tx) -> new Charge.Charged("after " + intents + " intents"))
                .answer(Refund.class, (message, tx) -> new Refund.Refunded())));

        OrderServices.place(orders, "o1", 1);

        await().until(() -> services.ends().size() == 1);
        assertThat(services.ends()).containsExactly(new Confirmed("o1", "after 2 intents"));
        assertThat(services.effects("o1")).containsExactly("reserve", "intend");
    }

    @Test
    void answers_only_go_to_queues_of_sagas() throws Exception {
        var money = services.money();

        money.publisher()
                .publish(
                        new Charge("o1", 1),
                        new ReturnAddress("money.queue", "a-saga", "money", 1, false, 0).onto(PublishOptions.none()));

        await().until(() -> world.count(
                        "select count(*) from {schema}.unhandled where state = 'DEAD' and detail like '%returnaddress%'")
                == 1);
        assertThat(services.effects("o1")).isEmpty();
    }

    private void lateCommandComesBack() throws SQLException {
        await().until(() -> world.count(WAITING) == 1);
        world.execute("update {schema}.unhandled set due_at = now()");
    }

    @Test
    void h39_an_unreadable_stored_answer_makes_its_command_wait() throws Exception {
        var goods = services.goods();
        var address = new ReturnAddress("saga.order.1.replies", "7", "goods", 1, false, 0);
        var asked = world.start(application -> application.types(ReserveGoods.class));
        asked.inTransaction(tx -> tx.publish(new ReserveGoods("o1", 1), address.onto(PublishOptions.none())));
        await().until(() -> services.effects("o1").equals(List.of("reserve")));
        world.execute("update {schema}.saga_participation set done_type = 'goods.reserved-by-another'");

        var again = new ReturnAddress("saga.order.1.replies", "7", "goods", 2, false, 0);
        asked.inTransaction(tx -> tx.publish(new ReserveGoods("o1", 1), again.onto(PublishOptions.none())));

        await().until(() -> world.count(WAITING + " where state = 'RETRY' and reason = 'kept-answer'") == 1);
        world.execute("update {schema}.saga_participation set done_type = 'goods.reserved'");
        await().until(() -> world.count(WAITING) == 0);
        assertThat(services.effects("o1")).containsExactly("reserve");
        goods.close();
    }
}
