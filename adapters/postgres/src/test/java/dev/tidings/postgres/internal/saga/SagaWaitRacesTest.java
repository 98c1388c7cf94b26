package dev.tidings.postgres.internal.saga;

import static dev.tidings.postgres.internal.saga.Reviews.reviewed;
import static dev.tidings.saga.Outcome.proceed;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.PublishOptions;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.Confirmed;
import dev.tidings.postgres.fixtures.Orders.OrderState;
import dev.tidings.postgres.fixtures.Orders.Placed;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.saga.Reviews.Approved;
import dev.tidings.postgres.internal.saga.Reviews.Refused;
import dev.tidings.saga.Outcome;
import dev.tidings.spi.InvalidMessageException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Awaited events meet outages, deployments and other transactions. */
@Tag("faults")
class SagaWaitRacesTest {

    @RegisterExtension
    final World world = new World();

    private final OrderServices services = new OrderServices(world);
    private final Reviews reviews = new Reviews(world);

    @Test
    void an_event_in_a_paused_queue_comes_before_the_timeout_and_the_deadline() throws Exception {
        world.store().pauses().pause(Reviews.EVENTS, "maintenance");
        var orders = services.orders(reviewed(Orders.begun(1)).deadline(ofDays(9)));
        OrderServices.place(orders, "o1", 1);
        reviews.awaitOpen(1);
        orders.publisher().publish(new Approved("o1", "ada"));
        await().until(() -> world.broker().waiting(Reviews.EVENTS) == 1);
        reviews.passTime();
        await().until(() -> world.broker().waiting(Reviews.EVENTS) == 2);
        world.execute(
                "update {schema}.saga set progress = progress || jsonb_build_object('deadline', now()), due_at = now()");
        await().until(() -> world.broker().waiting(Reviews.EVENTS) == 3);
        var since = world.time("select now()");
        await().until(() -> world.time("select now()").isAfter(since.plusSeconds(3)));

        orders.pauses().resume(Reviews.EVENTS);

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED ada");
    }

    @Test
    void a_timeout_finds_an_event_whose_handling_has_failed() throws Exception {
        var isBroken = new AtomicBoolean(true);
        var orders = services.orders(reviewed(Orders.begun(1)).local("book", (s, tx) -> {
            if (isBroken.get()) throw new InvalidMessageException(InvalidMessageException.Reason.INVALID_DATA, "a bug");
            return s;
        }));
        OrderServices.place(orders, "o1", 1);
        orders.publisher().publish(new Approved("o1", "ada"));
        await().until(() -> world.deadLetters() == 1);

        isBroken.set(false);
        reviews.passTime();

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED ada");
    }

    @Test
    void no_event_is_missed_while_its_saga_begins_and_the_first_one_wins() throws Exception {
        var orders = services.orders(reviewed(Orders.begun(1)));
        services.orders(reviewed(Orders.begun(1)));

        for (int i = 0; i < 200; i++)
            orders.publisher()
                    .publishAll(List.<Record>of(
                            new Placed("o" + i, 1, false), new Approved("o" + i, "ada"), new Refused("o" + i)));

        await().until(() -> reviews.late().size() == 200);
        assertThat(world.texts("select status from {schema}.saga")).hasSize(200).containsOnly("COMPLETED");
    }

    @Test
    void one_event_reaches_more_sagas_than_one_transaction_tells() throws Exception {
        var orders = services.orders(Orders.begun(1).waitFor("review", s -> "all", Reviews::approval));
        orders.publisher()
                .publishAll(IntStream.range(0, 230)
                        .mapToObj(i -> new Placed("o" + i, 1, false))
                        .toList());
        reviews.awaitOpen(230);

        orders.publisher().publish(new Approved("all", "ada"));

        await().until(() -> services.ends().size() == 230);
        assertThat(services.ends()).doesNotHaveDuplicates().hasOnlyElementsOfType(Confirmed.class);
    }

    @EventType("review.signed")
    record Signed(String order) {}

    @Test
    void an_old_instance_loses_no_event_for_the_new_keys_and_types_of_a_later_version() throws Exception {
        var old = services.orders(reviewed(Orders.begun(1)));
        OrderServices.place(old, "o0", 1);
        reviews.awaitOpen(1);
        var second = Orders.begun(2)
                .waitFor(
                        "review",
                        OrderState::order,
                        wait -> wait.on(Approved.class, Approved::by, (s, event) -> proceed(s.charged(event.order())))
                                .timeout(ofDays(1), Outcome::proceed))
                .waitFor(
                        "signature",
                        OrderState::order,
                        wait -> wait.on(Signed.class, Signed::order, (s, event) -> proceed(s))
                                .withoutTimeout());
        var orders = services.orders(reviewed(Orders.begun(1)), second);

        orders.publisher().publish(new Approved("o1", "only its old key fits"));
        orders.publisher().publish(new Approved("o0", "o1"));
        orders.publisher().publish(new Signed("o1"));
        assertThat(reviews.end("o0")).isEqualTo("COMPLETED o1");
        await().until(() -> world.count("select count(*) from {schema}.saga_event where step = 'signature'") == 1);
        old.close();
        OrderServices.place(orders, "o1", 1);

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED o0");
        assertThat(world.deadLetters()).isZero();
    }

    @Test
    void a_late_event_needs_no_consumer_of_a_retired_version() throws Exception {
        var old = services.orders(reviewed(Orders.begun(1)));
        OrderServices.place(old, "o0", 1);
        old.publisher().publish(new Approved("o0", "ada"));
        assertThat(reviews.end("o0")).isEqualTo("COMPLETED ada");
        old.close();
        var orders = services.orders(reviewed(Orders.begun(2)));

        orders.publisher().publish(new Refused("o0"));

        await().until(() -> reviews.late().equals(List.of("review.refused")));
        assertThat(world.broker().waiting(Reviews.REPLIES)).isZero();
    }

    @Test
    void a_type_that_only_the_later_version_knows_keeps_its_place_in_the_order() {
        var first = Orders.begun(1)
                .waitFor(
                        "review",
                        OrderState::order,
                        wait -> wait.on(Approved.class, Approved::order, (s, event) -> proceed(s))
                                .withoutTimeout());
        var old = services.orders(first);
        old.publisher().publish(new Approved("warm-up", "ada"));
        reviews.awaitKept(1);
        var orders = services.orders(first, reviewed(Orders.begun(2)));

        orders.publisher().publishAll(List.<Record>of(new Refused("o1"), new Approved("o1", "ada")));
        await().until(() -> world.count("select count(distinct type) from {schema}.saga_event where key = 'o1'") == 2);
        old.close();
        OrderServices.place(orders, "o1", 1);

        assertThat(reviews.end("o1")).isEqualTo("COMPENSATED refused");
    }

    @Test
    void an_old_instance_takes_the_events_again_after_a_rollback() throws SQLException {
        services.orders(reviewed(Orders.begun(2))).close();
        var orders = services.orders(reviewed(Orders.begun(1)));
        OrderServices.place(orders, "o1", 1);
        orders.publisher().publish(new Approved("o1", "ada"));

        world.execute("update {schema}.saga_wait_step set seen_at = seen_at - interval '1 minute'");

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED ada");
    }

    @Test
    void a_slow_event_is_overtaken_neither_by_the_timeout_nor_by_another_subject() throws SQLException {
        var orders = services.orders(reviewed(Orders.begun(1)));
        for (var order : List.of("o1", "o2")) OrderServices.place(orders, order, 1);
        reviews.awaitOpen(2);
        try (var holder = world.dataSource().getConnection();
                var statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("lock table " + world.schema() + ".saga_event in share mode");
            orders.publisher().publish(new Approved("o1", "ada"));
            await().until(() -> world.broker().unsettled(Reviews.EVENTS) == 1);
            orders.publisher().publish(new Refused("o1"), PublishOptions.none().subject("another"));

            reviews.passTime();

            await().until(() -> world.broker().unsettled(Reviews.EVENTS) == 4 && world.outboxDepth() == 0);
            holder.rollback();
        }

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED ada");
        assertThat(reviews.end("o2")).isEqualTo("COMPENSATED no review");
    }

    @ParameterizedTest
    @CsvSource({"2020, 2021, COMPLETED", "2021, 2020, COMPENSATED its deadline has passed"})
    void after_an_outage_the_earlier_of_a_sleep_and_the_deadline_applies(int sleep, int deadline, String end)
            throws SQLException {
        var orders = services.orders(Orders.begun(1).sleep("rest", ofDays(1)).deadline(ofDays(1)));
        for (int i = 0; i < 10; i++) OrderServices.place(orders, "o" + i, 1);
        reviews.awaitOpen(10);

        world.execute("""
                update {schema}.saga set due_at = now(), revision = revision + 1,
                       progress = jsonb_set(progress, '{steps,0,wake_at}', '"%d-01-01T00:00:00Z"')
                                  || '{"deadline": "%d-01-01T00:00:00Z"}'""".formatted(sleep, deadline));

        for (int i = 0; i < 10; i++) assertThat(reviews.end("o" + i)).isEqualTo(end);
    }
}
