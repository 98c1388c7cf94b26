package dev.tidings.postgres;

import static dev.tidings.fixtures.RoundTrips.fewest;
import static dev.tidings.fixtures.RoundTrips.fewestHere;
import static dev.tidings.fixtures.RoundTrips.fewestOfWorkers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.MessageHandler;
import dev.tidings.PublishOptions;
import dev.tidings.RelaySettings;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.fixtures.RoundTrips;
import dev.tidings.fixtures.RoundTrips.Step;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ChangeRecords;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.Charge;
import dev.tidings.postgres.fixtures.Orders.Placed;
import dev.tidings.postgres.fixtures.Orders.ReserveGoods;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import dev.tidings.testkit.memory.InMemoryStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The round trips to the database on each path, as docs/capacity.md lists them. Each count includes one
 * statement of the application, unless the test says otherwise.
 */
@Tag("release-large")
class RoundTripsTest {

    private static final String QUEUE = "moves.queue";
    private static final int MANY = 50;

    @RegisterExtension
    final World world = new World();

    private final Semaphore mayHandle = new Semaphore(0);
    private int number;

    @Test
    void a_transaction_adds_one_insert_for_its_events_and_its_commit() throws Exception {
        var tidings = start(application -> application.types(Moved.class));

        assertThat(fewestHere(() -> tidings.inTransaction(tx -> {
                    work(tx);
                    tx.publishAll(List.of(next(), next()));
                })))
                .isEqualTo(3);
    }

    /** On a slow machine, some events take the relay's way. */
    @ParameterizedTest
    @ValueSource(ints = {1, MANY})
    void the_committer_only_deletes_its_events(int events) throws Exception {
        var commit = commitOf(events);

        await().untilAsserted(() -> assertThat(RoundTrips.of(commit))
                .containsOnlyOnce("tidings-settler")
                .doesNotContain("tidings-sender", "tidings-relay"));
    }

    @Test
    void the_relay_reads_the_events_of_a_large_commit_and_their_reservations_and_deletes_them() throws Exception {
        assertThat(fewest("tidings-relay", commitOf(101))).isEqualTo(3);
    }

    private Step commitOf(int events) {
        var rarePolls = RelaySettings.DEFAULT.poll(Duration.ofMinutes(1), Duration.ofMinutes(1));
        var tidings = start(application -> application.types(Moved.class).relay(rarePolls));
        return () -> {
            tidings.inTransaction(tx -> {
                for (int i = 0; i < events; i++) tx.publish(next());
            });
            await().until(() -> world.outboxDepth() == 0);
        };
    }

    @Test
    void an_append_that_commits_by_itself_has_one() throws Exception {
        var events = start(application -> application.types(Moved.class)).events();
        var chair = StreamId.of("thing", "chair");

        assertThat(fewestHere(() -> events.append(chair, ExpectedVersion.any(), List.of(next()))))
                .isEqualTo(1);
    }

    @Test
    void an_append_without_other_work_has_its_insert_and_its_commit() throws Exception {
        var tidings = start(application -> application.types(Moved.class));
        var chair = StreamId.of("thing", "chair");

        assertThat(fewestHere(() -> tidings.inTransaction(
                        tx -> tidings.events().append(tx, chair, ExpectedVersion.any(), List.of(next())))))
                .isEqualTo(2);
    }

    @Test
    void a_lone_message_has_a_lookup_and_a_commit_even_if_its_handler_publishes() throws Exception {
        var tidings = subscribed(UnaryOperator.identity(), (message, tx) -> {
            work(tx);
            tx.publish(new Placed("order", 1, false));
        });

        assertThat(fewestOfWorkers(QUEUE, () -> handle(tidings, 1))).isEqualTo(3);
    }

    /** On a slow machine, some copies are too old. */
    @Test
    void a_first_copy_needs_no_lookup() {
        var tidings = subscribed(UnaryOperator.identity(), (message, tx) -> work(tx));

        await().untilAsserted(() -> assertThat(RoundTrips.of(() -> handle(tidings, 1, PublishOptions::none)))
                .filteredOn(thread -> RoundTrips.isWorker(thread, QUEUE))
                .hasSize(2));
    }

    @Test
    void a_former_queue_adds_none_to_a_message() throws Exception {
        subscribed(UnaryOperator.identity(), (message, tx) -> {}).close();
        world.execute("insert into {schema}.service_link select queue, 'former', type from {schema}.service_binding");
        var tidings = subscribed(UnaryOperator.identity(), (message, tx) -> work(tx));

        assertThat(fewestOfWorkers(QUEUE, () -> handle(tidings, 1))).isEqualTo(3);
        await().untilAsserted(
                        () -> assertThat(world.count("select count(*) from {schema}.inbox where consumer = 'former'"))
                                .isEqualTo(2L * number)); // an id without a time has two rows
    }

    @Test
    void a_start_needs_three_to_compare_its_owner_and_record_and_one_to_look_for_repairs() throws Exception {
        var pool = world.pool(own -> own.addDataSourceProperty("socketFactory", RoundTrips.class.getName()));
        var store = PostgresStore.of(pool, world.schema());
        var withoutPast = new ForwardingStore(store) {
            private final StoreParts memory = InMemoryStore.create().parts();

            @Override
            public ChangeRecords changes() {
                return memory.changes();
            }

            @Override
            public ArchiveRecords archive() {
                return memory.archive();
            }
        };

        assertThat(ofStartWith(store)).isEqualTo(ofStartWith(withoutPast) + 3 + 1);
    }

    private long ofStartWith(Store store) throws Exception {
        var subscription = Subscription.of(QUEUE).on(Moved.class, (message, tx) -> {});
        return fewestHere(() -> world.start(builder -> builder.store(store).subscribe(subscription))
                .close());
    }

    @Test
    void a_batch_adds_a_lookup_and_a_commit_to_the_statements_of_its_handlers() throws Exception {
        var tidings = subscribed(subscription -> subscription.concurrency(1).batched(MANY), (message, tx) -> work(tx));

        assertThat(fewestOfWorkers(QUEUE, () -> handle(tidings, 1 + MANY))).isEqualTo(3 + MANY + 2);
    }

    @Test
    void a_saga_needs_two_for_its_start_and_for_each_reply_and_a_participant_four() throws Exception {
        var tidings = start(application -> application
                .saga(Orders.saga(1))
                .subscribe(Subscription.of("participant.queue")
                        .answer(ReserveGoods.class, (message, tx) -> {
                            work(tx);
                            return new ReserveGoods.Reserved();
                        })
                        .answer(Charge.class, (message, tx) -> {
                            work(tx);
                            return new Charge.Charged("charge");
                        })));
        Step order = () -> {
            var key = "order" + number++;
            OrderServices.place(tidings, key, 1);
            await().until(() ->
                    world.count("select count(*) from {schema}.saga where status = 'COMPLETED' and key = '" + key + "'")
                            == 1);
        };

        assertThat(fewest("saga.order", order)).isEqualTo(3 * 2);
        assertThat(fewest("participant.queue", order)).isEqualTo(2 * 4);
    }

    /** With an id of its caller, no message is a first copy. */
    private void handle(Tidings tidings, int messages) {
        handle(
                tidings,
                messages,
                () -> PublishOptions.none().id(UUID.randomUUID().toString()));
    }

    /** The first message holds the only thread until the others wait. */
    private void handle(Tidings tidings, int messages, Supplier<PublishOptions> options) {
        tidings.inTransaction(tx -> tx.publish(next(), options.get()));
        await().until(mayHandle::hasQueuedThreads);
        tidings.inTransaction(tx -> {
            for (int i = 1; i < messages; i++) tx.publish(next(), options.get());
        });
        await().until(() -> world.outboxDepth() == 0);
        mayHandle.release(messages);
        await().until(() -> world.broker().waiting(QUEUE) + world.broker().unsettled(QUEUE) == 0);
    }

    private Tidings subscribed(UnaryOperator<Subscription> how, MessageHandler<Moved> handler) {
        return start(application -> application
                .types(Placed.class)
                .subscribe(how.apply(Subscription.of(QUEUE).on(Moved.class, (message, tx) -> {
                    mayHandle.acquire();
                    handler.on(message, tx);
                }))));
    }

    private Tidings start(UnaryOperator<Tidings.Builder> application) {
        HikariDataSource pool =
                world.pool(own -> own.addDataSourceProperty("socketFactory", RoundTrips.class.getName()));
        return world.start(builder -> application.apply(builder.store(PostgresStore.of(pool, world.schema()))));
    }

    private Moved next() {
        return new Moved("chair" + number, number++);
    }

    private void work(Transaction tx) throws SQLException {
        world.effect(tx::connection, "work", "any");
    }
}
