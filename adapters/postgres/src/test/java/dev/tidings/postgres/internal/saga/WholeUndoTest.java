package dev.tidings.postgres.internal.saga;

import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.PublishOptions;
import dev.tidings.ReplyType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.Charge;
import dev.tidings.postgres.fixtures.Orders.OrderState;
import dev.tidings.postgres.fixtures.Orders.Refund;
import dev.tidings.postgres.fixtures.Orders.ReleaseGoods;
import dev.tidings.postgres.fixtures.Orders.Released;
import dev.tidings.postgres.fixtures.Orders.ReserveGoods;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.Saga;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.Step;
import dev.tidings.saga.Steps;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a saga is undone, the tables of its participants are as before. Each row of {@code effect} is a thing held. */
class WholeUndoTest {

    private static final String HELD = "select id from {schema}.effect order by at";
    private static final String HOLD = "insert into {schema}.effect (id, instance) values ('lamp', '')";
    private static final String IN_A_BLOCK = "do $$ begin " + HOLD + "; end $$";

    @RegisterExtension
    final World world = new World();

    private final Reviews reviews = new Reviews(world);

    @CommandType("money.refund-charge")
    record RefundCharge(String charge) implements Command<Released> {}

    private static <T extends Steps<OrderState, T>> T money(T steps, Duration timeout) {
        return steps.step(
                "money",
                Charge.class,
                s -> new Charge(s.order(), s.quantity()),
                step -> step.timeout(timeout)
                        .onReply((s, reply) ->
                                reply instanceof Charge.Charged(var id) ? proceed(s.charged(id)) : fail(s, "declined"))
                        .compensation(RefundCharge.class, s -> new RefundCharge(s.charge())));
    }

    private static <T extends Steps<OrderState, T>> T goods(
            T steps, UnaryOperator<Step<OrderState, ReserveGoods.ReserveReply>> more) {
        return steps.step(
                "goods",
                ReserveGoods.class,
                s -> new ReserveGoods(s.order(), s.quantity()),
                step -> more.apply(step.timeout(Orders.ENDLESS_PATIENCE)
                        .onReply(
                                (s, reply) -> reply instanceof ReserveGoods.Reserved ? proceed(s) : fail(s, "no lamps"))
                        .compensation(ReleaseGoods.class, s -> new ReleaseGoods(s.order()))));
    }

    private void run(Transaction tx, String sql) throws SQLException {
        try (var statement = tx.connection().createStatement()) {
            statement.execute(sql.replace("{schema}", world.schema()));
        }
    }

    private <S extends Record> Tidings place(Saga<S> saga, Subscription participant) {
        var tidings = world.start(application ->
                application.saga(saga).types(Refund.Refunded.class).subscribe(participant));
        OrderServices.place(tidings, "o1", 1);
        return tidings;
    }

    @ParameterizedTest
    @ValueSource(strings = {"timeout", "deadline", "cancellation", "branch"})
    void a_charge_that_is_under_way_when_the_saga_turns_back_is_refunded_by_its_id(String cause) throws Exception {
        var begun = Orders.begun(1);
        var saga = switch (cause) {
            case "timeout" -> money(begun, Orders.PATIENCE);
            case "deadline" -> money(begun, Orders.ENDLESS_PATIENCE).deadline(Duration.ofSeconds(2));
            case "branch" -> begun.parallel(all -> money(goods(all, step -> step), Orders.ENDLESS_PATIENCE));
            default -> money(begun, Orders.ENDLESS_PATIENCE);
        };
        var charging = new CountDownLatch(1);
        var turned = new CountDownLatch(1);
        var tidings = place(
                saga,
                Subscription.of("bank.queue")
                        .answer(Charge.class, (message, tx) -> {
                            charging.countDown();
                            turned.await();
                            world.effect(tx::connection, "c-17", "");
                            return new Charge.Charged("c-17");
                        })
                        .answer(ReserveGoods.class, (message, tx) -> {
                            charging.await();
                            return new ReserveGoods.OutOfStock(0);
                        })
                        .answer(RefundCharge.class, (message, tx) -> {
                            run(
                                    tx,
                                    "delete from {schema}.effect where id = '"
                                            + message.data().charge() + "'");
                            return new Released();
                        }));
        charging.await();
        var id = OrderServices.saga(tidings, "o1").id();
        if (cause.equals("cancellation")) tidings.sagas().request(id, SagaRequest.CANCEL, "no");
        await().until(() -> world.text("select status from {schema}.saga").equals("COMPENSATING"));

        turned.countDown();

        assertThat(reviews.end("o1")).matches("(COMPENSATED|CANCELLED).*");
        assertThat(world.texts(HELD)).isEmpty();
        assertThat(tidings.sagas().log(id)).anyMatch(entry -> entry.cause().equals("money.charged"));
    }

    record Paid(String order, @Nullable String charge) {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @SuppressWarnings("NullAway") // as in an application without such a check
    void a_compensation_that_cannot_be_made_without_the_reply_asks_for_it(boolean charges) {
        var saga = Saga.named("order", 1, Paid.class)
                .startedBy(Orders.Placed.class, Orders.Placed::order, placed -> new Paid(placed.order(), null))
                .step(
                        "money",
                        Charge.class,
                        s -> new Charge(s.order(), 1),
                        step -> step.timeout(Orders.PATIENCE)
                                .onReply((s, reply) -> proceed(new Paid(s.order(), ((Charge.Charged) reply).charge())))
                                .compensation(RefundCharge.class, s -> new RefundCharge(s.charge())));
        place(
                saga,
                Subscription.of("bank.queue")
                        .answer(Charge.class, (message, tx) -> {
                            await().until(() -> !world.text("select status from {schema}.saga")
                                    .equals("RUNNING"));
                            if (!charges) throw new IllegalStateException("the bank is closed");
                            world.effect(tx::connection, "c-17", "");
                            return new Charge.Charged("c-17");
                        })
                        .answer(RefundCharge.class, (message, tx) -> {
                            run(
                                    tx,
                                    "delete from {schema}.effect where id = '"
                                            + message.data().charge() + "'");
                            return new Released();
                        }));

        assertThat(reviews.end("o1")).startsWith("COMPENSATED");
        assertThat(world.texts(HELD)).isEmpty();
    }

    @Test
    void a_participant_that_knows_no_late_replies_still_undoes_its_step() {
        place(
                Orders.steps(Orders.begun(1), Orders.ENDLESS_PATIENCE, Orders.PATIENCE),
                Subscription.of("old.queue")
                        .answer(ReserveGoods.class, (message, tx) -> new ReserveGoods.Reserved())
                        .answer(ReleaseGoods.class, (message, tx) -> new Released())
                        .on(Charge.class, (message, tx) -> {})
                        .on(
                                Refund.class,
                                (message, tx) -> tx.publish(
                                        new Refund.Refunded(),
                                        Objects.requireNonNull(ReturnAddress.of(message))
                                                .onto(PublishOptions.none()))));

        assertThat(reviews.end("o1")).startsWith("COMPENSATED");
    }

    /** A release without a reservation leaves a row too. */
    private Subscription refusingAfter(String sql) {
        return Subscription.of("goods.queue")
                .answer(ReserveGoods.class, (message, tx) -> {
                    run(tx, sql);
                    return new ReserveGoods.OutOfStock(0);
                })
                .answer(ReleaseGoods.class, (message, tx) -> {
                    run(
                            tx,
                            "insert into {schema}.effect (id, instance) select 'too much', ''"
                                    + " where not exists (select from {schema}.effect where id = 'lamp')");
                    run(tx, "delete from {schema}.effect where id = 'lamp'");
                    return new Released();
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {HOLD, "with held as (" + HOLD + ") select 1", IN_A_BLOCK})
    void a_participant_that_writes_and_then_refuses_is_compensated(String sql) {
        place(goods(Orders.begun(1), step -> step), refusingAfter(sql));

        assertThat(reviews.end("o1")).isEqualTo("COMPENSATED no lamps");
        assertThat(world.texts(HELD)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select from {schema}.effect for update",
                "select from {schema}.effect for update; update {schema}.effect set id = '' where id = 'none' returning id"
            })
    void a_refusal_that_has_changed_no_row_is_not_compensated(String sql) throws SQLException {
        world.execute("insert into {schema}.effect (id, instance) values ('stock', '')");

        place(goods(Orders.begun(1), step -> step), refusingAfter(sql));

        assertThat(reviews.end("o1")).isEqualTo("COMPENSATED no lamps");
        assertThat(world.texts(HELD)).containsExactly("stock");
    }

    @Test
    void a_saga_undoes_half_a_step_before_it_goes_on_without_it() {
        place(goods(Orders.begun(1), step -> step.otherwise(s -> s.charged("without lamps"))), refusingAfter(HOLD));

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED without lamps");
        assertThat(world.texts(HELD)).isEmpty();
    }

    @Test
    void a_refusal_after_an_intent_is_compensated_although_its_transaction_has_no_write() {
        place(
                goods(Orders.begun(1), step -> step),
                Subscription.of("goods.queue")
                        .answerWithIntent(ReserveGoods.class, (message, tx) -> {}, (message, tx) -> {
                            world.execute(HOLD);
                            return new ReserveGoods.OutOfStock(0);
                        })
                        .answer(ReleaseGoods.class, (message, tx) -> {
                            run(tx, "delete from {schema}.effect");
                            return new Released();
                        }));

        assertThat(reviews.end("o1")).isEqualTo("COMPENSATED no lamps");
        assertThat(world.texts(HELD)).isEmpty();
    }

    @Test
    void the_rows_of_a_harmless_refusal_stay() {
        place(goods(Orders.begun(1), Step::harmlessRefusals), refusingAfter(HOLD));

        assertThat(reviews.end("o1")).isEqualTo("COMPENSATED no lamps");
        assertThat(world.texts(HELD)).containsExactly("lamp");
    }

    @CommandType("credit.check")
    record Check() implements Command<Checked> {}

    @ReplyType("credit.checked")
    record Checked(boolean isGood) {}

    @Test
    void a_reply_that_may_be_a_refusal_needs_a_word_from_the_saga() {
        var begun = Orders.begun(1);
        for (var saga : List.of(
                begun.step("goods", ReserveGoods.class, s -> new ReserveGoods(s.order(), 1), Step::readOnly),
                begun.step("credit", Check.class, s -> new Check(), Step::readOnly),
                goods(begun, step -> step.compensation(Refund.class, s -> new Refund(s.order())))))
            assertThatThrownBy(() -> world.start(application -> application.saga(saga)))
                    .hasMessageContainingAll("is a success", ".onReply(");
    }
}
