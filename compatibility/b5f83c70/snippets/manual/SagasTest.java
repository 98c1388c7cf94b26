package manual;

import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.resilience4j.BreakerSettings;
import dev.tidings.resilience4j.Resilience4jBreaker;
import dev.tidings.saga.Saga;
import dev.tidings.saga.SagaRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;

/** The guides to sagas. */
class SagasTest extends Frame {

    static final int CONCURRENCY = 4;

    @CommandType("inventory.reserve")
    public record ReserveInventory(@Subject UUID orderId, String product, int quantity)
            implements Command<ReserveInventory.Reply> {

        public sealed interface Reply {}

        @ReplyType("inventory.reserved")
        public record Reserved() implements Reply {}

        @ReplyType("inventory.out-of-stock")
        public record OutOfStock(int left) implements Reply {}
    }

    public record OrderState(UUID orderId, String product, int quantity, String charge) {

        static OrderState of(OrderPlaced placed) {
            return new OrderState(placed.orderId(), placed.product(), placed.quantity(), "");
        }

        OrderState paid(String charge) {
            return new OrderState(orderId, product, quantity, charge);
        }
    }

    @EventType("expense.submitted")
    public record Submitted(@Subject String expenseId, Instant payday) {}

    @EventType("expense.approved")
    public record Approved(@Subject String expenseId, String manager) {}

    @EventType("expense.refused")
    public record Refused(@Subject String expenseId) {}

    public record Expense(String id, Instant payday, String manager) {

        static Expense of(Submitted event) {
            return new Expense(event.expenseId(), event.payday(), "");
        }

        Expense approved(Approved event) {
            return new Expense(id, payday, event.manager());
        }
    }

    @EventType("order.placed")
    record OrderPlaced(@Subject UUID orderId, String product, int quantity) {}

    @EventType("order.confirmed")
    record OrderConfirmed(@Subject UUID orderId, String charge) {}

    @EventType("order.rejected")
    record OrderRejected(@Subject UUID orderId, String reason) {}

    @CommandType("inventory.release")
    record ReleaseInventory(@Subject UUID orderId) implements Command<Released> {}

    @ReplyType("inventory.released")
    record Released() {}

    @CommandType("payment.process")
    record ProcessPayment(@Subject UUID orderId, int cents) implements Command<Paid> {}

    @ReplyType("payment.paid")
    record Paid(String charge) {}

    @CommandType("payment.refund")
    record RefundPayment(@Subject UUID orderId) implements Command<Refund> {}

    sealed interface Refund {}

    @ReplyType("payment.refunded")
    record Refunded() implements Refund {}

    @ReplyType("payment.refund-refused")
    record RefundRefused() implements Refund {}

    static class GatewayRejection extends RuntimeException {}

    class Cashier {
        void intend(ProcessPayment command) {
            seen.add("intended");
        }

        Paid process(ProcessPayment command) {
            return new Paid("charge-1");
        }

        Refund refund(RefundPayment command) {
            return new Refunded();
        }
    }

    @Bean
    Saga<OrderState> orderSaga() {
        return Saga.named("order", 1, OrderState.class)
                .startedBy(OrderPlaced.class, OrderPlaced::orderId, OrderState::of)
                .step(
                        "inventory",
                        ReserveInventory.class,
                        s -> new ReserveInventory(s.orderId(), s.product(), s.quantity()),
                        step -> step.onReply((s, reply) -> switch (reply) {
                                    case ReserveInventory.Reserved() -> proceed(s);
                                    case ReserveInventory.OutOfStock(var left) -> fail(s, "only " + left + " left");
                                })
                                .compensation(ReleaseInventory.class, s -> new ReleaseInventory(s.orderId())))
                .step(
                        "payment",
                        ProcessPayment.class,
                        s -> new ProcessPayment(s.orderId(), s.quantity()),
                        step -> step.timeout(ofMinutes(1))
                                .retry(Backoff.fixed(ofMillis(500)).attempts(2))
                                .onReply((s, reply) -> proceed(s.paid(reply.charge())))
                                .compensation(
                                        RefundPayment.class,
                                        s -> new RefundPayment(s.orderId()),
                                        undo -> undo.onReply((s, reply) -> switch (reply) {
                                            case Refunded() -> proceed(s);
                                            case RefundRefused() -> fail(s, "the bank refuses the refund");
                                        })))
                .deadline(ofMinutes(10))
                .completedBy(OrderConfirmed.class, s -> new OrderConfirmed(s.orderId(), s.charge()))
                .compensatedBy(OrderRejected.class, (s, reason) -> new OrderRejected(s.orderId(), reason));
    }

    @Bean
    Subscription paymentCommands(Cashier cashier) {
        return Subscription.of("payment.commands.queue")
                .concurrency(CONCURRENCY)
                .retry(Backoff.exponential(Duration.ofMillis(500))
                        .max(Duration.ofMinutes(5))
                        .attempts(60))
                .deadLetterOn(GatewayRejection.class)
                .circuitBreaker(Resilience4jBreaker.of(
                        "payment-gateway", BreakerSettings.DEFAULT, List.of(GatewayRejection.class)))
                .answerWithIntent(
                        ProcessPayment.class,
                        (message, tx) -> cashier.intend(message.data()),
                        (message, tx) -> cashier.process(message.data()))
                .answer(RefundPayment.class, (message, tx) -> cashier.refund(message.data()));
    }

    @Test
    void an_order_is_confirmed_or_rejected() {
        var order = UUID.randomUUID();
        var tooLarge = UUID.randomUUID();
        var subscription = Subscription.of("inventory.commands.queue")
                .answer(ReserveInventory.class, (message, tx) -> reserve(message.data()))
                .answer(ReleaseInventory.class, (message, tx) -> release(message.data()));
        start(builder.saga(orderSaga())
                .subscribe(subscription)
                .subscribe(paymentCommands(new Cashier()))
                .subscribe(Subscription.of("ends")
                        .on(OrderConfirmed.class, noting())
                        .on(OrderRejected.class, noting())));

        publish(new OrderPlaced(order, "lamp", 1), new OrderPlaced(tooLarge, "lamp", 3));

        expect("intended", new OrderConfirmed(order, "charge-1"), new OrderRejected(tooLarge, "only 2 left"));
        var view = requireNonNull(tidings.sagas().find("order", order.toString()));
        assertThat(view.status()).hasToString("COMPLETED");
        var id = view.id();
        tidings.sagas().request(id, SagaRequest.RESUME, "the bank was called");
    }

    @Test
    void a_saga_waits_for_a_person_until_it_is_cancelled() {
        var saga = Saga.named("expense", 1, Expense.class)
                .startedBy(Submitted.class, Submitted::expenseId, Expense::of)
                .waitFor(
                        "review",
                        Expense::id,
                        wait -> wait.on(Approved.class, Approved::expenseId, (s, event) -> proceed(s.approved(event)))
                                .on(Refused.class, Refused::expenseId, (s, event) -> fail(s, "refused"))
                                .timeout(ofDays(14), s -> fail(s, "nobody has reviewed it")))
                .sleepUntil("payday", Expense::payday);
        start(builder.saga(saga));
        var publisher = tidings.publisher();
        publish(new Submitted("e-17", Instant.now()), new Submitted("e-18", Instant.now()));
        var id = await().until(() -> tidings.sagas().find("expense", "e-18"), view -> view != null)
                .id();

        publisher.publish(new Approved("e-17", "manager-4"));
        tidings.sagas().request(id, SagaRequest.CANCEL, "the customer changed her mind");

        expectRows("select status from " + schema + ".saga order by key", "COMPLETED", "CANCELLED");
    }

    private static ReserveInventory.Reply reserve(ReserveInventory command) {
        return command.quantity() > 2 ? new ReserveInventory.OutOfStock(2) : new ReserveInventory.Reserved();
    }

    private static Released release(ReleaseInventory command) {
        return new Released();
    }
}
