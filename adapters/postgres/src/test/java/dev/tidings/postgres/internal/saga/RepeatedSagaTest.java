package dev.tidings.postgres.internal.saga;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.CommandHandler;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.postgres.fixtures.Idle;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.Charge;
import dev.tidings.postgres.fixtures.Orders.Confirmed;
import dev.tidings.postgres.fixtures.Orders.OrderState;
import dev.tidings.postgres.fixtures.Orders.Placed;
import dev.tidings.postgres.fixtures.Orders.Rejected;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.ForwardingBroker;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows the documentation's advice on how to repeat the start, a command or a reply of a saga. */
@Tag("faults")
class RepeatedSagaTest {

    private static final Placed PLACED = new Placed("o1", 1, false);
    private static final Confirmed CONFIRMED = new Confirmed("o1", "charge 1");
    private static final Saga<OrderState> PATIENT = charging(Orders.ENDLESS_PATIENCE, Backoff.none());

    @RegisterExtension
    final World world = new World();

    /** The participant's own database, so that only its relay sends its replies. */
    @RegisterExtension
    final World participant = new World();

    private final OrderServices services = new OrderServices(world);
    private final long longAgo = Instant.now().minus(Duration.ofDays(60)).toEpochMilli();
    private final String oldId = new UUID(longAgo << 16 | 0x7000, Long.MIN_VALUE).toString();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicBoolean isAnswered = new AtomicBoolean();

    private final CommandHandler<Charge, Charge.ChargeReply> charge = (message, tx) -> {
        participant.effect(tx::connection, "o1", "charge");
        return new Charge.Charged("charge " + calls.incrementAndGet());
    };

    @Test
    void a_command_that_is_sent_again_after_a_timeout_gets_the_stored_reply() {
        participate(losingTheFirstReply(), charge);
        var orders = services.orders(
                charging(Orders.PATIENCE, Backoff.fixed(Duration.ofMillis(1)).attempts(200)));

        OrderServices.place(orders, "o1", 1);

        assertThat(end()).isEqualTo(CONFIRMED);
        assertThat(participant.effects("o1")).isOne();
    }

    @Test
    void a_command_that_a_person_sends_again_gets_the_stored_reply() throws SQLException {
        participate(losingTheFirstReply(), charge);
        var orders = services.orders(PATIENT);
        OrderServices.place(orders, "o1", 1);
        await().untilTrue(isAnswered);

        request(orders, SagaRequest.RETRY);

        assertThat(end()).isEqualTo(CONFIRMED);
        assertThat(participant.effects("o1")).isOne();
    }

    @Test
    void a_reply_that_was_given_up_leaves_after_the_statement_of_the_manual() throws SQLException {
        var isQueueMissing = new AtomicBoolean(true);
        participate(answering(new PublishOutcome.Unroutable("", "saga.order.1.replies"), isQueueMissing::get), charge);
        OrderServices.place(services.orders(PATIENT), "o1", 1);
        await().until(() ->
                participant.count("select count(*) from {schema}.outbox where given_up_at is not null") == 1);

        isQueueMissing.set(false);
        participant.execute(
                "update {schema}.outbox set given_up_at = null, held_until = now() where given_up_at is not null");

        assertThat(end()).isEqualTo(CONFIRMED);
    }

    @Test
    void an_irreversible_step_whose_repetition_was_refused_can_be_skipped() throws SQLException {
        var orders = stuckAfterARefusedRepetition();

        request(orders, SagaRequest.SKIP);

        assertThat(end()).isInstanceOf(Confirmed.class);
    }

    @Test
    void the_next_refusal_of_a_resumed_irreversible_step_undoes_the_saga() throws SQLException {
        var orders = stuckAfterARefusedRepetition();

        request(orders, SagaRequest.RESUME);

        assertThat(end()).isInstanceOf(Rejected.class);
    }

    @Test
    void the_key_of_an_ended_saga_starts_nothing_until_the_saga_is_deleted() throws SQLException {
        participate(world.broker().connect(), charge);
        var orders = services.orders(PATIENT);
        orders.publisher().publish(PLACED, PublishOptions.none().id(oldId));
        assertThat(end()).isEqualTo(CONFIRMED);

        orders.publisher().publish(PLACED);
        Idle.await(world, world.broker().queues().toArray(String[]::new));
        assertThat(OrderServices.saga(orders, "o1").status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(calls).hasValue(1);

        world.execute("""
            update {schema}.saga set id = '{id}', changed_at = now() - interval '59 days';
            update {schema}.saga_transition set saga = '{id}'""".replace("{id}", oldId));
        world.start(application -> application.retention(Duration.ofDays(30)));
        await().until(() -> orders.sagas().find("order", "o1") == null);
        orders.publisher().publish(PLACED);

        await().untilAsserted(
                        () -> assertThat(services.ends()).containsExactly(CONFIRMED, new Confirmed("o1", "charge 2")));
    }

    @Test
    void a_start_event_from_before_the_retention_starts_its_saga_under_a_new_id() throws SQLException {
        participate(world.broker().connect(), charge);
        var orders = services.orders(PATIENT);
        requireNonNull(world.store().retention()).forget(Duration.ofDays(30), () -> true);
        orders.publisher().publish(PLACED, PublishOptions.none().id(oldId));
        await().until(() -> orders.deadLetters().count(UnhandledFilter.ALL) == 1);

        orders.publisher().publish(PLACED);

        assertThat(end()).isEqualTo(CONFIRMED);
    }

    private Tidings stuckAfterARefusedRepetition() throws SQLException {
        participate(world.broker().connect(), (message, tx) -> {
            if (calls.incrementAndGet() == 1) throw new IllegalStateException("after the bank has taken the money");
            return new Charge.Declined();
        });
        var orders = services.orders(PATIENT);
        OrderServices.place(orders, "o1", 1);
        await().until(() -> participant.deadLetters() == 1);
        request(orders, SagaRequest.RETRY);
        await().until(() -> OrderServices.saga(orders, "o1").status() == SagaStatus.STUCK);
        return orders;
    }

    private static Saga<OrderState> charging(Duration timeout, Backoff retry) {
        return Orders.begun(1)
                .step(
                        "money",
                        Charge.class,
                        s -> new Charge(s.order(), s.quantity()),
                        step -> step.irreversible()
                                .timeout(timeout)
                                .retry(retry)
                                .onReply((s, reply) -> switch (reply) {
                                    case Charge.Charged(var id) -> Outcome.proceed(s.charged(id));
                                    case Charge.Declined() -> Outcome.fail(s, "declined");
                                }));
    }

    private static void request(Tidings orders, SagaRequest request) throws SQLException {
        assertThat(orders.sagas().request(OrderServices.saga(orders, "o1").id(), request, "the bank was called"))
                .isTrue();
    }

    private void participate(Broker broker, CommandHandler<Charge, Charge.ChargeReply> handler) {
        participant.start(
                broker,
                application -> application
                        .relay(World.BRISK.replyPatience(Duration.ofNanos(1)))
                        .subscribe(Subscription.of("money.queue")
                                .retry(Backoff.none())
                                .answer(Charge.class, handler)));
    }

    private Broker losingTheFirstReply() {
        return answering(new PublishOutcome.Confirmed(), () -> !isAnswered.getAndSet(true));
    }

    /** Returns a client that gives this verdict and drops the message while the condition holds. */
    private Broker answering(PublishOutcome verdict, BooleanSupplier drops) {
        return new ForwardingBroker(world.broker().connect()) {
            @Override
            public CompletionStage<PublishOutcome> publish(
                    OutgoingMessage message, @Nullable String key, boolean mustRoute) {
                return drops.getAsBoolean()
                        ? CompletableFuture.completedStage(verdict)
                        : super.publish(message, key, mustRoute);
            }
        };
    }

    private Record end() {
        await().until(() -> !services.ends().isEmpty());
        return services.ends().element();
    }
}
