package dev.tidings.postgres.internal.retention;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.tidings.PublishOptions;
import dev.tidings.Tidings;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.Placed;
import dev.tidings.postgres.fixtures.Orders.ReleaseGoods;
import dev.tidings.postgres.fixtures.Orders.ReserveGoods;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.SagaStatus;
import dev.tidings.spi.Environment;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Old sagas, answers and append ids disappear, and their late copies repeat nothing. */
@Tag("faults")
class RetentionTest {

    private static final Duration MONTH = Duration.ofDays(30);
    private static final String TOO_OLD =
            "select count(*) from {schema}.unhandled where state = 'DEAD' and reason = 'too-old-to-deduplicate'";

    @RegisterExtension
    final World world = new World();

    private final OrderServices services = new OrderServices(world);

    @Test
    void an_old_saga_disappears_and_a_late_start_event_starts_nothing() throws SQLException {
        var start = PublishOptions.none().id(idFrom(60));
        var orders = completeLongAgo(start);

        world.start(application -> application.retention(MONTH));
        await().until(() -> rows("saga") + rows("saga_transition") + rows("saga_participation where saga <> ''") == 0);
        orders.publisher().publish(new Placed("o1", 1, false), start);

        await().until(() -> world.count(TOO_OLD) == 1);
        assertThat(rows("saga")).isZero();
        assertThat(services.effects("o1")).containsExactly("reserve", "charge");
    }

    @Test
    void a_saga_keeps_its_key_if_the_id_of_its_start_event_has_no_time() throws SQLException {
        var start = PublishOptions.none().id("order-o1");
        var orders = completeLongAgo(start);

        forget(MONTH);
        var left = OrderServices.saga(orders, "o1");
        orders.publisher().publish(new Placed("o1", 1, false), start);
        world.start(application -> application.types(ReserveGoods.Reserved.class))
                .publisher()
                .publish(new ReserveGoods.Reserved(), addressOf(left.id().toString(), false));
        orders.publisher().publish(new Placed("o2", 1, false));
        await().until(() -> services.ends().size() == 2);
        orders.stopConsuming();

        assertThat(left.status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(left.state()).isEqualTo("{}");
        assertThat(orders.sagas().log(left.id())).isEmpty();
        assertThat(rows("saga")).isEqualTo(2);
        assertThat(rows("unhandled")).isZero();
    }

    @Test
    void an_event_that_was_scheduled_before_the_retention_starts_its_saga() {
        services.orders();
        forget(MONTH);
        var longAgo = world.start(application -> application.types(Placed.class).environment(daysAgo(60)));

        longAgo.inTransaction(tx -> tx.schedule(Instant.now(), new Placed("o1", 1, false)));

        await().until(() -> rows("saga") + rows("unhandled") > 0);
        assertThat(rows("saga")).isOne();
    }

    @Test
    void the_context_of_a_saga_stays_as_long_as_the_saga() throws SQLException {
        var orders = world.start(application -> application.propagate("tenant").saga(Orders.saga(1)));
        orders.publisher()
                .publish(new Placed("o1", 1, false), PublishOptions.none().extension("tenant", "acme"));
        await().until(() -> rows("saga") == 1);
        orders.close();
        world.execute("update {schema}.saga set id = '" + idFrom(60) + "', changed_at = now() - interval '59 days'");

        forget(MONTH);
        assertThat(world.texts("select context from {schema}.saga")).containsExactly("tenant=acme");

        world.execute("update {schema}.saga set status = 'COMPLETED'");
        forget(MONTH);
        assertThat(rows("saga where context is not null")).isZero();
    }

    @Test
    void a_command_whose_answer_is_deleted_repeats_nothing() {
        var goods = services.goods();
        var saga = idFrom(60);
        goods.publisher().publish(new ReserveGoods("o1", 1), addressOf(saga, false));
        await().until(() -> rows("saga_participation") == 1);

        forget(MONTH);
        goods.publisher().publish(new ReserveGoods("o1", 1), addressOf(saga, false));
        goods.publisher().publish(new ReleaseGoods("o1"), addressOf(saga, true));
        goods.publisher().publish(new ReserveGoods("o2", 1), addressOf(idFrom(20), false));

        await().until(() -> world.count(TOO_OLD) == 2 && services.effects("o2").size() == 1);
        assertThat(services.effects("o1")).containsExactly("reserve");
        assertThat(world.texts("select detail from {schema}.unhandled where state = 'DEAD'"))
                .allMatch(detail -> detail.contains("skip") && !detail.contains("new id"));
    }

    @Test
    void an_append_whose_id_is_deleted_stores_nothing() {
        var tidings = world.start(application -> application.types(Moved.class));
        var old = idFrom(60);
        var young = idFrom(20);
        for (var id : List.of(old, young, "request-7")) append(tidings, id);

        forget(MONTH);
        forget(MONTH.multipliedBy(12)); // a longer retention brings nothing back

        assertThat(world.texts("select id from {schema}.event_appended")).containsExactlyInAnyOrder(young, "request-7");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> append(tidings, old))
                .withMessageContaining("retention");
        assertThat(append(tidings, young)).isEqualTo(2);
        assertThat(append(tidings, "request-7")).isEqualTo(3);
        assertThat(rows("event")).isEqualTo(3);
    }

    @Test
    void a_hash_that_resembles_an_old_id_is_neither_refused_nor_deleted() {
        var tidings = world.start(application -> application.types(Moved.class));
        var hashes = List.of("0135a399-b358-75af-8106-404436883074", "0185a399-b358-75af-f106-404436883074");
        forget(MONTH);

        for (var id : hashes) append(tidings, id);
        forget(MONTH);
        for (var id : hashes) append(tidings, id);

        assertThat(rows("event")).isEqualTo(2);
    }

    @Test
    void only_sagas_that_ended_long_ago_are_deleted_in_small_steps() throws SQLException {
        world.execute("""
            insert into {schema}.saga (id, name, version, key, status, state, progress, correlation_id, changed_at)
            select ('01800000-0000-7000-8000-' || lpad(n::text, 12, '0'))::uuid, 'order', 1, n,
                   case n when 1 then 'RUNNING' when 2 then 'COMPENSATING' when 3 then 'STUCK' else 'COMPLETED' end,
                   '{}', '{}', 'c', now() - case n when 4 then interval '29 days' else interval '31 days' end
              from generate_series(1, 1200) n;
            insert into {schema}.saga_transition (saga, revision, cause, cause_id, to_status, steps)
            select id, 0, 'order.placed', id, 'RUNNING', '' from {schema}.saga;
            insert into {schema}.saga_participation (saga, step) select id, 'goods' from {schema}.saga;
            insert into {schema}.event_appended select 'thing', 'piano', id, 1 from {schema}.saga""");
        var retention = requireNonNull(world.store().retention());
        var pauses = new AtomicInteger();

        retention.forget(MONTH, () -> false);
        assertThat(rows("saga")).isEqualTo(704);
        retention.forget(MONTH, () -> pauses.incrementAndGet() > 0);

        assertThat(world.texts("select key from {schema}.saga order by key")).containsExactly("1", "2", "3", "4");
        assertThat(rows("saga_transition")).isEqualTo(4);
        assertThat(rows("saga_participation where saga <> ''") + rows("event_appended"))
                .isZero();
        assertThat(pauses).hasValue(3);
    }

    /** Saga 2 keeps its key, because the id of its start event has no time. */
    @Test
    void the_waits_of_a_saga_are_deleted_with_it() throws SQLException {
        world.execute("""
            insert into {schema}.saga (id, name, version, key, status, state, progress, correlation_id, changed_at)
            select ('01800000-0000-7000-8000-00000000000' || n)::uuid, 'order', 1, n,
                   case n when 1 then 'RUNNING' else 'COMPLETED' end, '{}', '{}', 'c', now() - interval '31 days'
              from generate_series(1, 3) n;
            insert into {schema}.saga_transition (saga, revision, cause, cause_id, to_status, steps)
            select id, 0, 'order.placed', case key when '2' then 'own' else id::text end, 'RUNNING', '' from {schema}.saga;
            insert into {schema}.saga_wait (saga, step, name, key, types, is_open)
            select id, 'review', name, key, '{}', status = 'RUNNING' from {schema}.saga""");

        forget(MONTH);

        assertThat(world.texts("select key from {schema}.saga order by key")).containsExactly("1", "2");
        assertThat(world.texts("select key from {schema}.saga_wait")).containsExactly("1");
    }

    /** Completes the saga of o1, and moves it and its answers into the past. */
    private Tidings completeLongAgo(PublishOptions start) throws SQLException {
        var orders = services.orders();
        services.goods();
        services.money();
        orders.publisher().publish(new Placed("o1", 1, false), start);
        await().until(() -> services.ends().size() == 1);
        world.execute("""
            update {schema}.saga set id = '{id}', changed_at = now() - interval '59 days';
            delete from {schema}.inbox where consumer = 'saga.order';
            update {schema}.saga_transition set saga = '{id}';
            update {schema}.saga_participation set saga = '{id}'""".replace("{id}", idFrom(60)));
        return orders;
    }

    private void forget(Duration age) {
        try {
            requireNonNull(world.store().retention()).forget(age, () -> true);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static long append(Tidings tidings, String id) {
        return tidings.callInTransaction(tx -> tidings.events()
                .appendOnce(
                        id, tx, StreamId.of("thing", "piano"), ExpectedVersion.any(), List.of(new Moved("piano", 1))));
    }

    private static PublishOptions addressOf(String saga, boolean undoes) {
        return new ReturnAddress("saga.order.1.replies", saga, "goods", 1, undoes, 0).onto(PublishOptions.none());
    }

    private static String idFrom(int daysAgo) {
        return new TimeOrderedIds(() -> Instant.now().minus(Duration.ofDays(daysAgo)), new Random())
                .next()
                .toString();
    }

    private static Environment daysAgo(int days) {
        InvocationHandler calls = (proxy, method, arguments) -> {
            if (method.getName().equals("now")) return Instant.now().minus(Duration.ofDays(days));
            try {
                return method.invoke(Environment.system(), arguments);
            } catch (InvocationTargetException e) {
                throw requireNonNull(e.getCause());
            }
        };
        return (Environment)
                Proxy.newProxyInstance(Environment.class.getClassLoader(), new Class<?>[] {Environment.class}, calls);
    }

    private long rows(String table) {
        return world.count("select count(*) from {schema}." + table);
    }
}
