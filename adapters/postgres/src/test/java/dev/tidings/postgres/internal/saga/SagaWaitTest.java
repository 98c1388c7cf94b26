package dev.tidings.postgres.internal.saga;

import static dev.tidings.postgres.internal.saga.Reviews.approval;
import static dev.tidings.postgres.internal.saga.Reviews.reviewed;
import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.ConfigurationException;
import dev.tidings.PublishOptions;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.OrderState;
import dev.tidings.postgres.fixtures.Orders.Placed;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.saga.Reviews.Approved;
import dev.tidings.postgres.internal.saga.Reviews.Refused;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Steps that wait, on PostgreSQL. */
@Tag("faults")
class SagaWaitTest {

    @RegisterExtension
    final World world = new World();

    private final OrderServices services = new OrderServices(world);
    private final Reviews reviews = new Reviews(world);

    @Test
    void an_event_changes_the_state_or_undoes_the_earlier_steps() throws Exception {
        services.goods();
        services.money();
        var orders = services.orders(reviewed(Orders.saga(1)));
        OrderServices.place(orders, "o1", 1);
        OrderServices.place(orders, "o2", 1);
        reviews.awaitOpen(2);

        orders.publisher().publish(new Approved("o1", " for ada"));
        orders.publisher().publish(new Refused("o2"));

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED charge of o1 for ada");
        assertThat(reviews.end("o2")).isEqualTo("COMPENSATED refused");
        assertThat(services.effects("o2")).containsExactly("reserve", "charge", "refund", "release");
        assertThat(reviews.late()).isEmpty();
    }

    @Test
    void the_first_of_two_events_before_the_start_counts_and_the_log_shows_the_other() throws Exception {
        var orders = services.orders(reviewed(Orders.begun(1)));
        orders.publisher().publish(new Approved("o1", "ada"));
        orders.publisher().publish(new Refused("o1"));
        reviews.awaitKept(2);

        OrderServices.place(orders, "o1", 1);

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED ada");
        assertThat(reviews.late()).containsExactly("review.refused");
    }

    @Test
    void the_start_event_does_not_end_a_wait_for_its_own_type() {
        var orders = services.orders(Orders.begun(1)
                .local("note", (s, tx) -> s)
                .waitFor(
                        "next",
                        OrderState::order,
                        wait -> wait.on(
                                        Placed.class,
                                        Placed::order,
                                        (s, event) -> proceed(s.charged("#" + event.quantity())))
                                .withoutTimeout()));
        OrderServices.place(orders, "o1", 1);
        reviews.awaitOpen(1);

        OrderServices.place(orders, "o1", 2);

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED #2");
    }

    @Test
    void a_timeout_compensates_and_a_late_event_changes_only_the_log() throws Exception {
        var orders = services.orders(reviewed(Orders.begun(1)));
        OrderServices.place(orders, "o1", 1);
        reviews.awaitOpen(1);
        reviews.passTime();
        assertThat(reviews.end("o1")).isEqualTo("COMPENSATED no review");
        var before = OrderServices.saga(orders, "o1");

        orders.publisher().publish(new Approved("o1", "ada"));

        await().until(() -> reviews.late().equals(List.of("review.approved")));
        assertThat(OrderServices.saga(orders, "o1")).isEqualTo(before);
    }

    @Test
    void the_log_shows_an_event_for_a_step_that_a_cancelled_saga_never_reached() throws Exception {
        var orders = services.orders(reviewed(Orders.begun(1).sleep("pause", ofDays(1)))
                .waitFor("unknown-key", s -> s.charge().substring(3), Reviews::approval));
        OrderServices.place(orders, "o1", 1);
        reviews.awaitOpen(1);
        orders.sagas().request(OrderServices.saga(orders, "o1").id(), SagaRequest.CANCEL, "unwanted");
        assertThat(reviews.end("o1")).isEqualTo("CANCELLED cancelled: unwanted");

        orders.publisher().publish(new Approved("o1", "ada"));

        await().until(() -> reviews.late().equals(List.of("review.approved")));
        reviews.awaitOpen(0);
    }

    @Test
    void an_event_and_its_duplicate_count_for_only_one_of_two_steps() throws Exception {
        var orders = services.orders(Orders.begun(1)
                .parallel(both -> both.waitFor("one", OrderState::order, Reviews::approval)
                        .waitFor("other", OrderState::order, Reviews::approval)));
        OrderServices.place(orders, "o1", 1);
        for (int i = 0; i < 2; i++)
            orders.publisher()
                    .publish(new Approved("o1", "ada"), PublishOptions.none().id("same"));
        orders.publisher().publish(new Approved("o1", "+bob"));

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED ada+bob");
    }

    @Test
    void sleeps_and_timeouts_can_go_on_and_a_failure_can_have_a_fallback() throws Exception {
        var orders = services.orders(Orders.begun(1)
                .waitFor("review", OrderState::order, wait -> approval(wait).otherwise(s -> s.charged("anyway")))
                .waitFor(
                        "return",
                        OrderState::order,
                        wait -> wait.on(Refused.class, Refused::order, (s, event) -> fail(s, "returned"))
                                .timeoutAt(s -> Instant.EPOCH, Outcome::proceed))
                .sleep("short", Duration.ofMillis(1))
                .when(s -> false, never -> never.sleep("skipped", ofDays(1)))
                .sleepUntil("past", s -> Instant.MIN));
        OrderServices.place(orders, "o1", 1);
        orders.publisher().publish(new Refused("o1"));

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED anyway");
    }

    @Test
    void events_that_concern_no_saga_are_no_dead_letters_and_expire() throws Exception {
        var saga = Orders.begun(1)
                .waitFor(
                        "review",
                        OrderState::order,
                        wait -> wait.on(
                                        Approved.class,
                                        event -> event.by().isEmpty() ? null : event.by(),
                                        (s, event) -> proceed(s))
                                .withoutTimeout()
                                .keepEarlyEvents(Duration.ZERO));
        var orders = services.orders(saga);
        for (var key : List.of("", "x".repeat(5_000), "a\0b", "nobody"))
            orders.publisher().publish(new Approved("o1", key));
        await().until(() -> world.count("select count(*) from {schema}.inbox") == 4);

        services.orders(saga); // an instance cleans up at its start

        reviews.awaitKept(0);
        assertThat(world.count("select count(*) from {schema}.unhandled")).isZero();
    }

    @Test
    void the_default_keeps_an_early_event_through_the_earlier_waits() throws Exception {
        var orders = services.orders(reviewed(
                Orders.begun(1).parallel(both -> both.sleep("long", ofDays(30)).sleep("short", ofDays(3)))));
        orders.publisher().publish(new Approved("o1", "ada"));
        reviews.awaitKept(1);

        assertThat(
                        world.count(
                                "select round(extract(epoch from expires_at - now()) / 86400)::bigint from {schema}.saga_event"))
                .isEqualTo(37);
    }

    @Test
    void an_incomplete_wait_fails_the_start_with_its_remedy() throws Exception {
        var begun = Orders.begun(1);
        var shipped = begun.step(
                "ship",
                Orders.ReleaseGoods.class,
                s -> new Orders.ReleaseGoods(s.order()),
                step -> step.irreversible());
        assertRefused(begun.waitFor("a", OrderState::order, Wait::withoutTimeout), ".on(…)");
        assertRefused(
                begun.waitFor(
                        "a",
                        OrderState::order,
                        wait -> wait.on(Refused.class, Refused::order, (s, event) -> proceed(s))),
                ".withoutTimeout()");
        assertRefused(reviewed(begun.sleepUntil("a", s -> Instant.MAX)), ".keepEarlyEvents(…) to review");
        assertRefused(reviewed(begun).deadline(ofDays(1)), "Extend the deadline");
        assertRefused(reviewed(shipped), ".otherwise(…)");
        assertRefused(
                begun.waitFor("a", OrderState::order, wait -> approval(wait).within("tenant")), "Propagate it");
        assertRefused(
                begun.waitFor(
                        "a",
                        OrderState::order,
                        wait -> approval(wait).on(Orders.Charge.class, Orders.Charge::order, (s, event) -> proceed(s))),
                "only one receiver");
        assertRefused(Orders.saga(1).sleep("a", ofDays(60)), "Set a longer retention");
    }

    private void assertRefused(Saga<?> saga, String remedy) {
        assertThatThrownBy(
                        () -> world.start(application -> application.saga(saga).retention(ofDays(30))))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(remedy);
    }
}
