package dev.tidings.postgres.internal.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.saga.Saga;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("faults")
class ServiceRecordsTest {

    @RegisterExtension
    final World world = new World();

    @EventType("trip.wanted")
    record Wanted(String id) {}

    @EventType("trip.booked")
    record Booked(String id) {}

    @EventType("trip.rated")
    record Rated(String id) {}

    @CommandType("hotel.book")
    record Book(String id) implements Command<Done> {}

    @CommandType("hotel.cancel")
    record Cancel(String id) implements Command<Done> {}

    @ReplyType("hotel.done")
    record Done() {}

    record Trip(String id) {}

    private static Saga<Trip> trip(int version) {
        return Saga.named("trip", version, Trip.class)
                .startedBy(Wanted.class, Wanted::id, wanted -> new Trip(wanted.id()))
                .completedBy(Booked.class, trip -> new Booked(trip.id()))
                .step(
                        "hotel",
                        Book.class,
                        trip -> new Book(trip.id()),
                        step -> step.compensation(Cancel.class, trip -> new Cancel(trip.id())));
    }

    private static Subscription wishes(String queue) {
        return Subscription.of(queue).on(Wanted.class, (message, tx) -> {});
    }

    private Set<String> queues() {
        return StoreInspection.of(world.dataSource(), world.schema()).consumers();
    }

    private List<String> rows(String columns, String table) {
        return world.texts("select concat_ws(' ', " + columns + ") from {schema}." + table);
    }

    private List<String> publications() {
        return rows("type, kind, is_observed", "service_publication");
    }

    private void letAMonthPass() throws SQLException {
        for (var table : PostgresServiceRecords.TABLES)
            world.execute("update {schema}." + table + " set seen_at = seen_at - interval '31 days'");
    }

    @Test
    void a_start_records_queues_and_bindings_and_leaves_the_inbox_alone() {
        world.start(builder -> builder.saga(trip(1))
                .subscribe(Subscription.of("audit's").onPattern("trip.events", "#", (message, tx) -> {}))
                .subscribe(wishes("cache").broadcast()));

        assertThat(queues()).containsExactly("audit's", "saga.trip", "saga.trip.1.replies");
        assertThat(rows("queue, saga, is_lasting", "service_queue"))
                .containsExactlyInAnyOrder("audit's t", "cache f", "saga.trip trip t", "saga.trip.1.replies trip t");
        assertThat(rows("queue, type, exchange, routing_key", "service_binding"))
                .containsExactlyInAnyOrder(
                        "audit's  trip.events #",
                        "cache trip.wanted trip.events trip.wanted",
                        "saga.trip trip.wanted trip.events trip.wanted",
                        "saga.trip.1.replies hotel.done  ");
        assertThat(world.count("select count(*) from {schema}.inbox_consumer")).isZero();
    }

    @Test
    void a_saga_publishes_its_commands_and_its_ending_but_not_its_start_or_its_replies() {
        world.start(builder -> builder.saga(trip(1)).types(Wanted.class, Done.class, Rated.class));

        assertThat(publications())
                .containsExactlyInAnyOrder(
                        "hotel.book command f", "hotel.cancel command f", "trip.booked event f", "trip.rated event f");
    }

    @Test
    void a_participant_publishes_its_replies_but_not_the_commands() {
        world.start(builder -> builder.types(Book.class)
                .subscribe(Subscription.of("hotel").answer(Book.class, (message, tx) -> new Done())));

        assertThat(publications()).containsExactly("hotel.done reply f");
    }

    @Test
    void a_handled_type_counts_as_published_from_its_first_publish_also_after_a_restart() {
        var first = world.start(builder -> builder.types(Rated.class).subscribe(wishes("wishes")));
        assertThat(publications()).containsExactly("trip.rated event f");

        first.inTransaction(tx -> tx.publish(new Wanted("1")));
        first.publisher().publish(new Rated("1"));
        first.close();

        await().untilAsserted(() ->
                assertThat(publications()).containsExactlyInAnyOrder("trip.rated event t", "trip.wanted event t"));
        world.start(builder -> builder.types(Rated.class).subscribe(wishes("wishes")));
        assertThat(publications()).containsExactlyInAnyOrder("trip.rated event t", "trip.wanted event t");
    }

    @Test
    void each_version_of_a_saga_has_its_steps_in_order() {
        var second = trip(2).parallel(both -> both.inOrder(
                                car -> car.local("find", (trip, tx) -> trip).local("rent", (trip, tx) -> trip))
                        .when(trip -> true, then -> then.local("insure", (trip, tx) -> trip)))
                .local("tell", (trip, tx) -> trip);
        world.start(builder -> builder.saga(trip(1).local("removed", (trip, tx) -> trip)))
                .close();

        world.start(builder -> builder.saga(trip(1)).saga(second));

        assertThat(rows(
                        "version, step, stage, command, compensation, is_conditional",
                        "service_saga_step order by version, position"))
                .containsExactly(
                        "1 hotel 0 hotel.book hotel.cancel f",
                        "2 hotel 0 hotel.book hotel.cancel f",
                        "2 find 1 f",
                        "2 rent 2 f",
                        "2 insure 1 t",
                        "2 tell 3 f");
    }

    @Test
    void versions_that_start_together_keep_each_others_rows() {
        IntStream.range(0, 4).parallel().forEach(version -> {
            var builder = Tidings.builder()
                    .source("urn:tidings:test")
                    .broker(world.broker().connect())
                    .format(CloudEventsJson.format())
                    .store(world.store());
            try (var instance = builder.subscribe(wishes("all"))
                    .subscribe(wishes("only" + version).formerly())
                    .build()) {
                instance.start();
            }
        });

        assertThat(queues()).containsExactly("all", "only0", "only1", "only2", "only3");
    }

    @Test
    void after_a_month_only_the_lasting_queues_of_an_old_version_remain_until_they_are_retired() throws Exception {
        world.start(builder -> builder.saga(trip(1))
                        .subscribe(wishes("cache").broadcast())
                        .subscribe(wishes("kept").on(Rated.class, (message, tx) -> {})))
                .close();
        letAMonthPass();

        world.start(builder -> builder.subscribe(wishes("kept")));

        assertThat(publications()).isEmpty();
        assertThat(rows("step", "service_saga_step")).isEmpty();
        assertThat(rows("queue", "service_queue"))
                .containsExactlyInAnyOrder("kept", "saga.trip", "saga.trip.1.replies");
        assertThat(world.store().announcements().retire("saga.trip.1.replies")).isTrue();
        assertThat(world.store().announcements().retire("saga.trip.1.replies")).isFalse();
        assertThat(queues()).containsExactly("kept", "saga.trip");
        assertThat(rows("queue, type", "service_binding"))
                .containsExactlyInAnyOrder("kept trip.wanted", "kept trip.rated", "saga.trip trip.wanted");
    }

    @Test
    void a_service_that_starts_without_its_database_records_later() {
        var isDown = new AtomicBoolean(true);
        var pool = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    if (isDown.get() && method.getName().equals("getConnection"))
                        throw new SQLTransientConnectionException("down", "08001");
                    return method.invoke(world.dataSource(), arguments);
                });
        world.start(
                builder -> builder.store(PostgresStore.of(pool, world.schema())).subscribe(wishes("wishes")));
        assertThat(queues()).isEmpty();

        isDown.set(false);

        await().until(() -> queues().contains("wishes"));
    }
}
