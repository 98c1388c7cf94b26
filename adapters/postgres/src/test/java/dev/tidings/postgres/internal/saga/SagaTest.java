package dev.tidings.postgres.internal.saga;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.ConfigurationException;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.Charge;
import dev.tidings.postgres.fixtures.Orders.Confirmed;
import dev.tidings.postgres.fixtures.Orders.Placed;
import dev.tidings.postgres.fixtures.Orders.Refund;
import dev.tidings.postgres.fixtures.Orders.Rejected;
import dev.tidings.postgres.fixtures.Orders.ReserveGoods;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas.SagaFilter;
import dev.tidings.saga.Sagas.SagaTransition;
import dev.tidings.saga.Sagas.SagaView;
import dev.tidings.saga.Sagas.StepView;
import dev.tidings.saga.StepPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A saga with two participants, each in its own application. */
@Tag("faults")
class SagaTest {

    @RegisterExtension
    final World world = new World();

    private final OrderServices services = new OrderServices(world);

    @Test
    void a_saga_with_successful_steps_completes_once() throws Exception {
        var orders = services.orders();
        services.goods();
        services.money();

        OrderServices.place(orders, "o1", 1);

        await().until(() -> services.ends().size() == 1);
        assertThat(services.ends()).containsExactly(new Confirmed("o1", "charge of o1"));
        assertThat(OrderServices.saga(orders, "o1").status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(services.effects("o1")).containsExactly("reserve", "charge");
    }

    @Test
    void a_refused_step_undoes_the_steps_before_it() throws Exception {
        var orders = services.orders();
        services.goods();
        world.start(application -> application.subscribe(Subscription.of("money.queue")
                .answer(Charge.class, (message, tx) -> new Charge.Declined())
                .answer(Refund.class, (message, tx) -> new Refund.Refunded())));

        OrderServices.place(orders, "o1", 1);

        await().until(() -> services.ends().size() == 1);
        assertThat(services.ends()).containsExactly(new Rejected("o1", "declined"));
        assertThat(services.effects("o1")).containsExactly("reserve", "release");
        assertThat(OrderServices.saga(orders, "o1").steps())
                .extracting(StepView::name, StepView::phase, StepView::attempt)
                .containsExactly(tuple("goods", StepPhase.COMPENSATED, 2), tuple("money", StepPhase.REFUSED, 1));
    }

    @Test
    void the_first_step_refused_leaves_nothing_to_undo() throws Exception {
        var orders = services.orders();
        services.goods();
        services.money();

        OrderServices.place(orders, "o1", 1_000);

        await().until(() -> services.ends().size() == 1);
        assertThat(services.ends()).containsExactly(new Rejected("o1", "only 10 left"));
        assertThat(services.effects("o1")).isEmpty();
    }

    @Test
    void a_second_start_with_the_same_key_begins_nothing() throws Exception {
        var orders = services.orders();
        services.goods();
        services.money();
        OrderServices.place(orders, "o1", 1);
        OrderServices.place(orders, "o1", 2);

        await().until(() -> services.ends().size() == 1);
        await().until(() -> world.outboxDepth() == 0);
        assertThat(world.count("select count(*) from {schema}.saga")).isEqualTo(1);
        assertThat(services.effects("o1")).containsExactly("reserve", "charge");
    }

    @Test
    void a_cancelled_saga_undoes_its_steps() throws Exception {
        var orders = services.orders();
        services.goods();
        world.start(application -> application.subscribe(Subscription.of("money.queue")
                .answer(Charge.class, (message, tx) -> {
                    await().until(() -> OrderServices.saga(orders, "o1").status() != SagaStatus.RUNNING);
                    throw new IllegalStateException("too slow");
                })
                .answer(Refund.class, (message, tx) -> new Refund.Refunded())));
        OrderServices.place(orders, "o1", 1);
        await().until(() -> services.effects("o1").contains("reserve"));

        assertThat(orders.sagas()
                        .request(OrderServices.saga(orders, "o1").id(), SagaRequest.CANCEL, "changed her mind"))
                .isTrue();

        await().until(() -> services.ends().size() == 1);
        assertThat(services.ends()).containsExactly(new Rejected("o1", "cancelled: changed her mind"));
        assertThat(OrderServices.saga(orders, "o1").status()).isEqualTo(SagaStatus.CANCELLED);
    }

    @Test
    void a_saga_with_a_refused_compensation_is_stuck() throws Exception {
        var orders = services.orders(Orders.hurried());
        services.goods();
        var refunds = new AtomicInteger();
        world.start(application -> application.subscribe(Subscription.of("money.queue")
                .retry(Backoff.none())
                .answer(Charge.class, (message, tx) -> {
                    await().until(() -> OrderServices.saga(orders, "o1").status() == SagaStatus.COMPENSATING);
                    return new Charge.Charged("too late for anybody");
                })
                .answer(
                        Refund.class,
                        (message, tx) ->
                                refunds.incrementAndGet() == 1 ? new Refund.RefundRefused() : new Refund.Refunded())));
        OrderServices.place(orders, "o1", 1);

        await().until(() -> world.count("select count(*) from {schema}.saga where status = 'STUCK'") == 1);
        assertThat(OrderServices.saga(orders, "o1").reason())
                .isEqualTo("money: no answer to one attempt; the bank keeps the money");
        assertThat(services.ends()).isEmpty();
        assertThat(orders.sagas()
                        .request(OrderServices.saga(orders, "o1").id(), SagaRequest.RESUME, "the bank was called"))
                .isTrue();

        await().until(() -> services.ends().size() == 1);
        assertThat(services.ends()).containsExactly(new Rejected("o1", "money: no answer to one attempt"));
        assertThat(OrderServices.saga(orders, "o1").status()).isEqualTo(SagaStatus.COMPENSATED);
        assertThat(refunds).hasValue(2);
        assertThat(services.effects("o1")).containsExactly("reserve", "release");
    }

    @Test
    void a_close_waits_for_a_saga_that_is_advancing() throws Exception {
        var begun = new CountDownLatch(1);
        var mayEnd = new CountDownLatch(1);
        var orders = services.orders(Orders.begun(1)
                .step(
                        "goods",
                        ReserveGoods.class,
                        s -> new ReserveGoods(s.order(), 1),
                        step -> step.onReply((s, reply) -> Outcome.proceed(s))
                                .irreversible()
                                .timeout(Orders.PATIENCE))
                .local("bookkeeping", (s, tx) -> {
                    begun.countDown();
                    await().until(() -> mayEnd.getCount() == 0);
                    return s;
                }));
        var others = world.start(application -> application
                .types(Rejected.class)
                .subscribe(Subscription.of("goods.queue").retry(Backoff.none()).answer(ReserveGoods.class, (m, tx) -> {
                    throw new IllegalStateException("nobody here");
                })));
        OrderServices.place(orders, "o1", 1);
        await().until(() -> world.count("select count(*) from {schema}.saga where status = 'STUCK'") == 1);
        orders.sagas().request(OrderServices.saga(orders, "o1").id(), SagaRequest.SKIP, "seen to");
        begun.await();

        var closing = Thread.ofVirtual().start(orders::stopConsuming);
        await().until(() -> {
            others.publisher().publish(new Rejected("another", "to see whether it is fetched"));
            return world.broker().waiting("ends.queue") > 0;
        });
        await().during(Duration.ofSeconds(2)).until(closing::isAlive);
        mayEnd.countDown();
        closing.join();

        assertThat(world.text("select status from {schema}.saga")).isEqualTo("COMPLETED");
    }

    /** Its list is mutable, so a step can get past the constructor's check. */
    record Basket(List<String> orders) {
        Basket {
            if (orders.isEmpty()) throw new IllegalArgumentException("a basket needs an order");
            orders = new ArrayList<>(orders);
        }
    }

    @Test
    void a_state_that_its_constructor_refuses_is_not_stored() throws Exception {
        var saga = Saga.named("basket", 1, Basket.class)
                .startedBy(Orders.Placed.class, Orders.Placed::order, placed -> new Basket(List.of(placed.order())))
                .local("empty", (basket, tx) -> {
                    basket.orders().clear();
                    return basket;
                });

        OrderServices.place(services.orders(saga), "o1", 1);

        await().until(() -> world.count("select count(*) from {schema}.unhandled") == 1);
        assertThat(world.text("select detail from {schema}.unhandled")).contains("could not be read again");
        assertThat(world.count("select count(*) from {schema}.saga")).isZero();
    }

    @Test
    void a_reply_that_makes_the_state_unreadable_changes_nothing() throws Exception {
        var orders = services.orders(Orders.begun(1)
                .step(
                        "goods",
                        ReserveGoods.class,
                        s -> new ReserveGoods(s.order(), 1),
                        step -> step.irreversible().onReply((s, reply) -> Outcome.proceed(withoutCharge(s.order())))));
        services.goods();
        OrderServices.place(orders, "o1", 1);

        await().until(() -> world.count("select count(*) from {schema}.unhandled") == 1);
        assertThat(world.text("select detail from {schema}.unhandled")).contains("$.charge is null");
        assertThat(OrderServices.saga(orders, "o1").state()).contains("\"charge\": \"\"");
        assertThat(services.ends()).isEmpty();
    }

    @Test
    void the_newest_sagas_are_listed_first() throws Exception {
        var orders = services.orders();
        for (int number = 1; number <= 5; number++) {
            long begun = number;
            OrderServices.place(orders, "o" + number, 1);
            await().until(() -> world.count("select count(*) from {schema}.saga") == begun);
        }

        assertThat(orders.sagas().list(SagaFilter.ALL, 3))
                .extracting(SagaView::key)
                .containsExactly("o5", "o4", "o3");
    }

    @Test
    void the_log_contains_each_event_with_its_changes() throws Exception {
        var orders = services.orders();
        services.goods();
        services.money();
        OrderServices.place(orders, "o1", 1);
        await().until(() -> services.ends().size() == 1);

        var log = orders.sagas().log(OrderServices.saga(orders, "o1").id());

        assertThat(log)
                .extracting(SagaTransition::cause)
                .containsExactly("order.placed", "goods.reserved", "money.charged");
        assertThat(log)
                .extracting(SagaTransition::steps)
                .containsExactly("goods: RUNNING", "goods: RUNNING → DONE, money: RUNNING", "money: RUNNING → DONE");
        assertThat(log.get(1).changed()).isNull();
        assertThat(log.get(2).changed()).isEqualTo("{\"charge\": \"charge of o1\"}");
        assertThat(log.get(2).to()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void a_saga_continues_with_progress_of_other_versions() throws Exception {
        var orders = services.orders();
        OrderServices.place(orders, "o1", 1);
        await().until(() -> world.count("select count(*) from {schema}.saga_step") == 1);

        world.execute("""
            update {schema}.saga set progress = '{"newer": true}' || jsonb_build_object('steps',
                (select jsonb_agg(step - 'extended' - 'round' - 'uncertain' - 'unanswered' || '{"newer": 1}')
                   from jsonb_array_elements(progress -> 'steps') step))""");
        services.goods();
        services.money();

        await().until(() -> services.ends().size() == 1);
        assertThat(OrderServices.saga(orders, "o1").status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void instances_end_under_the_version_they_began_with() throws Exception {
        var first = services.orders(Orders.saga(1));
        OrderServices.place(first, "old", 1);
        await().until(() -> world.count("select count(*) from {schema}.saga") == 1);
        first.close();

        assertThatThrownBy(() -> world.start(application -> application.saga(Orders.saga(2))))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(
                        "Saga order version 1 has 1 instances that have not ended, and no definition here.");

        var both = services.orders(Orders.saga(1), Orders.saga(2));
        OrderServices.place(both, "new", 1);
        services.goods();
        services.money();
        await().until(() -> services.ends().size() == 2);
        assertThat(OrderServices.saga(both, "old").version()).isEqualTo(1);
        assertThat(OrderServices.saga(both, "new").version()).isEqualTo(2);
        both.close();
        world.start(application -> application.saga(Orders.saga(2)));
    }

    @Test
    void a_reply_to_another_version_changes_nothing() throws Exception {
        var both = services.orders(Orders.saga(1), Orders.saga(2));
        OrderServices.place(both, "o1", 1);
        await().until(() -> world.count("select count(*) from {schema}.saga") == 1);
        var saga = OrderServices.saga(both, "o1");
        assertThat(saga.version()).isEqualTo(2);

        var toTheFirst = new ReturnAddress("saga.order.1.replies", saga.id().toString(), "goods", 1, false, 0);
        var participant = world.start(application -> application.types(ReserveGoods.Reserved.class));
        participant.inTransaction(
                tx -> tx.publish(new ReserveGoods.Reserved(), toTheFirst.onto(PublishOptions.none())));

        await().until(() -> world.count("select count(*) from {schema}.outbox where type = 'goods.reserved'") == 0
                && world.broker().waiting("saga.order.1.replies")
                                + world.broker().unsettled("saga.order.1.replies")
                        == 0);
        assertThat(world.longs("select count(*) from {schema}.saga_transition")).containsExactly(1L);
    }

    @Test
    void a_request_after_the_end_changes_nothing() throws Exception {
        var orders = completed("o1");

        world.execute("update {schema}.saga set request = 'CANCEL', request_reason = 'too late', due_at = now()");

        await().until(() ->
                world.count("select count(*) from {schema}.saga where request is null and due_at is null") == 1);
        assertThat(OrderServices.saga(orders, "o1").status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(services.ends()).hasSize(1);
    }

    @Test
    void h34_an_unreadable_ended_saga_is_retried_later() throws Exception {
        completed("o1");

        world.execute(
                "update {schema}.saga set state = '{}', request = 'CANCEL', request_reason = 'too late', due_at = now()");

        await().until(() -> world.count("select count(*) from {schema}.saga"
                        + " where request is not null and due_at > now() + interval '5 s'")
                == 1);
    }

    @Test
    void h39_a_reply_to_an_unreadable_saga_waits() throws Exception {
        var orders = services.orders(patient());
        OrderServices.place(orders, "o1", 1);
        await().until(() -> world.count("select count(*) from {schema}.saga") == 1);
        world.execute("update {schema}.saga set state = state - 'charge'");
        services.goods();

        await().until(() -> world.count("select count(*) from {schema}.unhandled"
                        + " where state = 'RETRY' and reason = 'saga-state' and attempts = 0")
                == 1);
        assertThat(world.text("select detail from {schema}.unhandled"))
                .contains("saga order version 1")
                .contains("o1")
                .contains("$.charge");
        world.execute("update {schema}.saga set state = state || '{\"charge\": \"\"}'");

        await().until(() -> services.ends().size() == 1);
        assertThat(services.ends()).containsExactly(new Confirmed("o1", ""));
    }

    @Test
    void a_failing_saga_is_shown_with_its_reason() throws Exception {
        var orders = services.orders(patient());
        OrderServices.place(orders, "o1", 1);
        await().until(() -> world.count("select count(*) from {schema}.saga") == 1);
        world.execute("update {schema}.saga set state = state - 'charge'");

        await().until(() -> {
            world.execute("update {schema}.saga set due_at = now() where failures < 3");
            return world.store().troubles().find().contains(TroubleKind.SAGAS_FAILING.at("order", 1, ""));
        });

        assertThat(requireNonNull(OrderServices.saga(orders, "o1").failing()).why())
                .contains("$.charge");
        world.execute("update {schema}.saga set state = state || '{\"charge\": \"\"}', due_at = now()");
        await().until(() -> OrderServices.saga(orders, "o1").failing() == null);
    }

    @Test
    void h39_an_unreadable_state_stops_the_start() throws Exception {
        var first = services.orders(patient());
        for (int i = 1; i <= 3; i++) OrderServices.place(first, "o" + i, 1);
        await().until(() -> world.count("select count(*) from {schema}.saga") == 3);
        first.close();
        world.execute("update {schema}.saga set state = state - 'charge' where key = 'o2'");

        assertThatThrownBy(() -> world.start(application -> application.saga(patient())))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("saga order version 1 o2")
                .hasMessageContaining("$.charge")
                .hasMessageContaining("OrderState");

        world.execute("update {schema}.saga set status = 'CANCELLED' where key = 'o2'");
        world.start(application -> application.saga(patient()));
    }

    /** Returns a saga whose step waits long for its answer. */
    private static Saga<Orders.OrderState> patient() {
        return Orders.begun(1)
                .step(
                        "goods",
                        ReserveGoods.class,
                        s -> new ReserveGoods(s.order(), s.quantity()),
                        step -> step.irreversible()
                                .timeout(Duration.ofMinutes(5))
                                .onReply((s, reply) -> Outcome.proceed(s)));
    }

    private Tidings completed(String order) throws Exception {
        var orders = services.orders();
        services.goods();
        services.money();
        OrderServices.place(orders, order, 1);
        await().until(() -> services.ends().size() == 1);
        return orders;
    }

    @Test
    void a_saga_without_a_key_does_not_begin() throws Exception {
        services.orders(Orders.steps(Saga.named("order", 1, Orders.OrderState.class)
                .startedBy(Placed.class, placed -> "", Orders.OrderState::of)));
        world.start(application -> application.types(Placed.class))
                .inTransaction(tx -> tx.publish(new Placed("o1", 1, false)));

        await().until(() -> world.deadLetters() == 1);
        assertThat(world.text("select detail from {schema}.unhandled")).contains("must have 1 to 255 characters");
        assertThat(world.count("select count(*) from {schema}.saga")).isZero();
    }

    @Test
    void an_unreadable_state_is_not_stored() throws Exception {
        services.orders(Orders.steps(Saga.named("order", 1, Orders.OrderState.class)
                .startedBy(Placed.class, Placed::order, placed -> withoutCharge(placed.order()))));
        world.start(application -> application.types(Placed.class))
                .inTransaction(tx -> tx.publish(new Placed("o1", 1, false)));

        await().until(() -> world.count("select count(*) from {schema}.outbox") == 0);
        assertThat(world.count("select count(*) from {schema}.saga")).isZero();
        assertThat(services.effects("o1")).isEmpty();
    }

    @SuppressWarnings("NullAway") // as an application without null checks may write it
    private static Orders.OrderState withoutCharge(String order) {
        return new Orders.OrderState(order, 1, null);
    }
}
