package dev.tidings.postgres;

import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tidings.MessageProperties;
import dev.tidings.deadletter.DeadLetterHeaders;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.PrivatePgBouncer;
import dev.tidings.postgres.fixtures.ReplicatedPostgres;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.jdbc.FailoverTest;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.contract.broker.Names;
import dev.tidings.testkit.contract.broker.Received;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What queues in PostgreSQL must survive beyond the broker's contract. */
@Tag("faults")
class PostgresBrokerTest {

    @RegisterExtension
    final World world = new World();

    private final Names names = Names.fresh();
    private final List<Broker> brokers = new ArrayList<>();

    @AfterEach
    void close() throws SQLException {
        brokers.forEach(Broker::close);
        world.execute("drop schema if exists {schema}_q cascade");
    }

    private String schema() {
        return world.schema() + "_q";
    }

    private Broker client(DataSource pool) {
        brokers.add(PostgresBroker.builder(pool).schema(schema()).build());
        return brokers.getLast();
    }

    private Broker started(DataSource pool, Topology topology) {
        var broker = client(pool);
        broker.start();
        declared(broker, topology);
        return broker;
    }

    private static PublishOutcome publish(Broker broker, OutgoingMessage message) {
        return broker.publish(message, null, true).toCompletableFuture().join();
    }

    @Test
    void a_full_pool_does_not_end_the_session() throws SQLException {
        var pool = world.pool(each -> each.setMaximumPoolSize(3));
        var broker = started(pool, names.topology());
        var deliveries = new CopyOnWriteArrayList<Delivery>();
        broker.consume(names.queue(), 1, deliveries::add);
        publish(broker, names.message("slow"));
        await().until(() -> deliveries.size() == 1);

        try (var one = pool.getConnection();
                var other = pool.getConnection()) {
            assertThat(one).isNotSameAs(other);
            var lease = world.time("select max(expires_at) from {schema}_q.session");
            await().until(() -> world.time("select now()").isAfter(lease));

            assertThat(deliveries.getFirst().open()).isTrue();
        }
    }

    @Test
    void the_messages_of_a_dead_instance_come_first_and_are_marked() throws SQLException {
        var broker = started(world.dataSource(), names.topology().orderedQueue(names.queue()));
        for (var text : List.of("a", "b", "c")) publish(broker, names.message(text));
        world.execute("""
            select {schema}_q.replace_session(null, '%1$s', 2000);
            select {schema}_q.take({schema}_q.subscribe('%1$s', '%1$s', '%2$s', true, null, null, null), '%1$s', 2)""".formatted(UUID.randomUUID(), names.queue()));
        var seen = new CopyOnWriteArrayList<String>();

        broker.consume(
                names.queue(), 5, each -> seen.add(each.message().properties().messageId() + " " + each.redelivered()));

        await().untilAsserted(() -> assertThat(seen).containsExactly("a true", "b true", "c false"));
    }

    @Test
    void bindings_match_the_same_keys_as_patterns_in_java() {
        var random = new Random(69);
        var words = List.of("a", "b+", "(é", "\\d", "", "*", "#");
        Supplier<String> dotted = () -> random.ints(1 + random.nextInt(3), 0, words.size())
                .mapToObj(words::get)
                .collect(Collectors.joining("."));
        var patterns = Stream.generate(dotted).limit(40).distinct().toList();
        var keys = Stream.generate(dotted).limit(60).toList();
        var topology = Topology.empty();
        for (var pattern : patterns) topology = topology.bind("e", pattern, "q" + pattern);
        var broker = started(world.dataSource(), topology);

        for (var key : keys) publish(broker, message("e", key, "m"));

        assertThat(broker.depths(topology.queues()))
                .hasSameSizeAs(patterns)
                .allSatisfy((queue, depth) -> assertThat(depth.waiting())
                        .as(queue)
                        .isEqualTo(keys.stream()
                                .filter(new KeyPattern(queue.substring(1))::matches)
                                .count()));
    }

    @Test
    void an_unstorable_or_damaged_message_does_not_stop_the_others() throws SQLException {
        var broker = started(world.dataSource(), names.topology());
        var verdicts = Stream.of(
                        names.message("a"),
                        message(names.exchange(), "\0", "nul"),
                        names.message("b"),
                        names.message("c"))
                .map(message -> broker.publish(message, null, true))
                .toList();
        assertThat(verdicts)
                .extracting(each -> each.toCompletableFuture().join() instanceof PublishOutcome.Confirmed)
                .containsExactly(true, false, true, true);
        world.execute(
                "update {schema}_q.message set properties = '[' where id = 1; delete from {schema}_q.message where id = 2");
        var received = Received.unsettled();

        broker.consume(names.queue(), 2, received);

        await().until(() -> received.texts().equals(List.of("a", "c")));
    }

    @Test
    void a_dropped_queue_is_declared_again() throws SQLException {
        var broker = started(world.dataSource(), names.topology());
        var received = Received.unsettled();
        broker.consume(names.queue(), 2, received);

        world.execute("select {schema}_q.drop_queue('" + names.queue() + "')");

        await().until(() -> publish(broker, names.message("again")) instanceof PublishOutcome.Confirmed);
        await().until(() -> received.texts().contains("again"));
    }

    @Test
    void missing_tables_and_a_small_pool_fail_the_start_with_their_remedy() {
        var withoutTables = PostgresBroker.builder(world.dataSource())
                .schema(schema())
                .migrate(false)
                .build();

        assertThatThrownBy(() -> world.start(withoutTables, each -> each.startTimeout(Duration.ofMinutes(2))))
                .hasMessageContaining("tidings schema --broker");
        assertThatThrownBy(() -> client(world.pool(each -> each.setMaximumPoolSize(2))))
                .hasMessageContaining("at least 3");
    }

    @Test
    void a_move_needs_stopped_services_and_keeps_order_routes_and_bindings() {
        var broker = started(world.dataSource(), names.topology());
        var unsettled = Received.unsettled();
        broker.consume(names.queue(), 2, unsettled);
        for (var text : List.of("a", "b", "c")) publish(broker, names.message(text));
        await().until(() -> unsettled.texts().size() == 2);
        var target = world.broker().connect();
        var refusing = new ForwardingBroker(target) {
            @Override
            public CompletionStage<PublishOutcome> publish(
                    OutgoingMessage message, @Nullable String key, boolean mustRoute) {
                return message.body()[0] == 'b'
                        ? CompletableFuture.completedStage(new PublishOutcome.Refused("full"))
                        : super.publish(message, key, mustRoute);
            }
        };

        assertThatThrownBy(() -> PostgresBroker.move(world.dataSource(), schema(), target))
                .hasMessageContaining("still use the queues");
        broker.close();
        assertThatThrownBy(() -> PostgresBroker.move(world.dataSource(), schema(), refusing))
                .hasMessageContaining("full");
        assertThat(PostgresBroker.move(world.dataSource(), schema(), target)).isEqualTo(2);

        publish(target, names.message("d"));
        var moved = new CopyOnWriteArrayList<MessageProperties>();
        target.consume(names.queue(), 9, each -> moved.add(each.message().properties()));
        await().untilAsserted(() ->
                assertThat(moved).extracting(MessageProperties::messageId).containsExactly("a", "b", "c", "d"));
        assertThat(moved.getFirst().text(DeadLetterHeaders.ORIGIN_ROUTING_KEY)).isEqualTo(names.key());
        assertThat(world.count("select waiting from {schema}_q.depths()")).isZero();
        assertThatThrownBy(
                        () -> world.start(client(world.dataSource()), each -> each.startTimeout(Duration.ofMinutes(2))))
                .hasMessageContaining("have moved");
    }

    @Test
    void an_ack_from_before_a_failover_does_not_settle_a_new_message_with_its_id(@TempDir Path directory)
            throws Exception {
        try (var servers = new ReplicatedPostgres(directory);
                var broker = started(servers.pool(FailoverTest.TO_PRIMARY), names.topology())) {
            var deliveries = new CopyOnWriteArrayList<Delivery>();
            broker.consume(names.queue(), 9, deliveries::add);
            await().until(() -> !servers.onPrimary("select id from " + schema() + ".consumer")
                    .isEmpty());
            servers.cutOffStandby();
            publish(broker, names.message("lost"));
            await().until(() -> deliveries.size() == 1);

            servers.failOver();
            await().until(() -> publish(broker, names.message("new")) instanceof PublishOutcome.Confirmed);
            await().until(() -> deliveries.size() > 1);
            deliveries.getFirst().ack();
            brokers.getLast().close();

            assertThat(deliveries.get(1).message().properties().messageId()).isEqualTo("new");
            assertThat(servers.onPrimary("select id from " + schema() + ".message"))
                    .contains("1");
        }
    }

    @Test
    void an_instance_without_a_free_connection_still_gives_its_ordered_queue_up() throws SQLException {
        var pool = world.pool(each -> {
            each.setMaximumPoolSize(3);
            each.setConnectionTimeout(3_000);
        });
        var ordered = names.topology().orderedQueue(names.queue());
        var healthy = started(world.dataSource(), ordered);
        var first = Received.unsettled();
        var next = Received.unsettled();
        var consumption = started(pool, ordered).consume(names.queue(), 1, first);
        publish(healthy, names.message("a"));
        await().until(() -> !first.texts().isEmpty());
        healthy.consume(names.queue(), 1, next);

        try (var one = pool.getConnection();
                var other = pool.getConnection()) {
            assertThat(one).isNotSameAs(other);
            consumption.giveBack();

            await().until(() -> next.texts().contains("a"));
        }
    }

    @Test
    void a_publish_waits_for_the_disk_although_the_pool_does_not() throws SQLException {
        var broker = started(
                world.pool(each -> each.setConnectionInitSql("set synchronous_commit = off")), names.topology());
        world.execute(
                "alter table {schema}_q.message add commit_mode text default current_setting('synchronous_commit')");

        publish(broker, names.message("a"));

        assertThat(world.text("select commit_mode from {schema}_q.message")).isEqualTo("on");
    }

    @Test
    void a_level_of_isolation_that_another_client_leaves_in_a_pooler_does_no_harm(@TempDir Path directory)
            throws Exception {
        assumeTrue(PrivatePgBouncer.isInstalled(), PrivatePgBouncer.MISSING);
        try (var pooler = PrivatePgBouncer.start(directory, 1);
                var pool = OwnSchema.pool(
                        pooler.jdbcUrl(SharedDatabase.name()),
                        SharedDatabase.server().user(),
                        "");
                var broker = started(pool, names.topology());
                var other = pool.getConnection()) {
            other.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);

            assertThat(publish(broker, names.message("a"))).isInstanceOf(PublishOutcome.Confirmed.class);
        }
    }

    @Test
    void a_publish_that_has_timed_out_behind_a_lock_ends_on_the_server() throws SQLException {
        var broker = started(world.dataSource(), names.topology());
        try (var maintenance = world.dataSource().getConnection();
                var statement = maintenance.createStatement()) {
            maintenance.setAutoCommit(false);
            statement.execute("lock table " + schema() + ".message");

            assertThat(publish(broker, names.message("a"))).isInstanceOf(PublishOutcome.Unknown.class);

            await().until(() -> world.count(
                            "select count(*) from pg_locks where not granted and relation = '{schema}_q.message'::regclass")
                    == 0);
        }
    }
}
