package dev.tidings.e2e.order;

import static dev.tidings.e2e.order.Registry.publish;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import dev.tidings.RetryAfter;
import dev.tidings.Tidings;
import dev.tidings.e2e.change.Transport;
import dev.tidings.e2e.order.Registry.Billed;
import dev.tidings.e2e.order.Registry.Moved;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import tools.jackson.databind.json.JsonMapper;

/** A subject is enough: no row lock, no setting, and several instances. */
@Tag("rabbitmq")
@Tag("release-large")
class OrderByDefaultTest {

    @RegisterExtension
    final Registry registry = new Registry();

    private Tidings publisherTo(int instances, Transport transport, Class<?>... types) {
        registry.use(transport);
        registry.subscribers(instances, types);
        var publisher = registry.publisher("customers");
        registry.awaitReaders(publisher, instances);
        return publisher;
    }

    private static void move(Tidings publisher, int customers, int times) {
        for (int customer = 0; customer < customers; customer++)
            for (int number = 1; number <= times; number++) publish(publisher, new Moved("c" + customer, number));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("sample")
    void all_instances_read_and_keep_the_order_although_attempts_fail(Transport transport) {
        var publisher = publisherTo(3, transport, Moved.class);
        var failed = ConcurrentHashMap.<String>newKeySet();
        registry.beforeEffect = (step, tx) -> {
            var customer = step.data().customer();
            if (customer.endsWith("0") && step.data().number() == 1 && failed.add(customer))
                throw new IllegalStateException("not now");
        };

        move(publisher, 300, 3);

        registry.awaitInOrder(300, 3);
        assertThat(failed).hasSize(30);
        assertThat(registry.count("(select distinct instance from {schema}.effect) used"))
                .isGreaterThan(1);
        await().until(() -> registry.count("{schema}.unhandled") == 0);
    }

    @ParameterizedTest
    @EnumSource
    void a_handler_that_reads_and_saves_the_row_of_its_subject_loses_no_update(Transport transport) {
        var publisher = publisherTo(2, transport, Moved.class);
        var table = registry.name + ".counter";
        registry.sql.execute(
                "create table " + table + " as select 'c' || n as id, 0 as moves from generate_series(0, 19) n");
        registry.beforeEffect = (step, tx) -> {
            var sql = new JdbcTemplate(new SingleConnectionDataSource(tx.connection(), true));
            var id = step.data().customer();
            int moves = requireNonNull(
                    sql.queryForObject("select moves from " + table + " where id = ?", Integer.class, id));
            sql.update("update " + table + " set moves = ? where id = ?", moves + 1, id);
        };

        move(publisher, 20, 30);

        registry.awaitInOrder(20, 30);
        assertThat(registry.count(table + " where moves = 30")).isEqualTo(20);
    }

    @ParameterizedTest
    @EnumSource
    void joined_transactions_that_publish_before_their_update_arrive_in_the_order_of_their_commits(Transport transport)
            throws Exception {
        var publisher = publisherTo(2, transport, Moved.class);
        var table = registry.name + ".customer";
        registry.sql.execute("create table " + table
                + " as select 'c' || n as id, '{}'::int[] as moves from generate_series(0, 49) n");
        var published = new CyclicBarrier(4);

        try (var threads = Executors.newFixedThreadPool(4)) {
            var writers = IntStream.rangeClosed(1, 4)
                    .<Callable<Integer>>mapToObj(number -> () -> {
                        for (int customer = 0; customer < 50; customer++)
                            try (var connection = registry.pool.getConnection();
                                    var update = connection.createStatement()) {
                                connection.setAutoCommit(false);
                                publisher.join(connection).publish(new Moved("c" + customer, number));
                                published.await();
                                update.execute("update %s set moves = moves || %d where id = 'c%d'"
                                        .formatted(table, number, customer));
                                connection.commit();
                            }
                        return number;
                    })
                    .toList();
            for (var each : threads.invokeAll(writers)) each.get();
        }

        registry.awaitEffects(200);
        var committed = new TreeMap<String, List<Integer>>();
        registry.sql.query("select id, moves from " + table, row -> {
            committed.put(row.getString(1), List.of((Integer[]) row.getArray(2).getArray()));
        });
        assertThat(registry.effects()).isEqualTo(committed);
    }

    @ParameterizedTest
    @EnumSource
    void the_events_of_two_exchanges_keep_one_order(Transport transport) {
        var publisher = publisherTo(1, transport, Moved.class, Billed.class);

        publisher.inTransaction(tx -> {
            for (int customer = 0; customer < 100; customer++)
                tx.publishAll(List.<Record>of(
                        new Moved("c" + customer, 1),
                        new Billed("c" + customer, 2),
                        new Moved("c" + customer, 3),
                        new Billed("c" + customer, 4)));
        });

        registry.awaitInOrder(100, 4);
    }

    @ParameterizedTest
    @EnumSource
    void a_long_run_of_one_subject_does_not_keep_the_next_subjects_waiting(Transport transport) {
        var publisher = publisherTo(1, transport, Moved.class);
        var begun = new CountDownLatch(16);
        registry.beforeEffect = (step, tx) -> {
            if (step.data().number() > 1) return;
            begun.countDown();
            begun.await();
        };

        for (int order = 0; order < 16; order++) {
            var subject = "c" + order;
            publisher.inTransaction(tx -> tx.publishAll(IntStream.rangeClosed(1, 100)
                    .mapToObj(number -> new Moved(subject, number))
                    .toList()));
        }

        registry.awaitInOrder(16, 100);
    }

    @ParameterizedTest
    @EnumSource
    void an_event_that_is_not_due_yet_does_not_hold_up_the_event_of_another_publisher(Transport transport) {
        var orders = publisherTo(1, transport, Moved.class, Billed.class);
        var payments = registry.publisher("payments");
        registry.beforeEffect = (step, tx) -> {
            if (step.data() instanceof Billed(var customer, var _)
                    && !registry.effects().containsKey(customer)) throw new RetryAfter(Duration.ofMillis(200));
        };
        for (int customer = 0; customer < 10; customer++) publish(payments, new Billed("c" + customer, 2));
        await().until(() -> registry.count("{schema}.unhandled") == 10);

        move(orders, 10, 1);

        registry.awaitInOrder(10, 2);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("sample")
    void events_without_links_stay_in_order_among_two_instances(Transport transport) {
        registry.use(transport);
        registry.subscribers(2, Moved.class);
        var peer = registry.peer();

        for (int customer = 0; customer < 100; customer++)
            peer.publisher()
                    .publishAll(List.of(
                            new Moved("c" + customer, 1), new Moved("c" + customer, 2), new Moved("c" + customer, 3)));

        registry.awaitInOrder(100, 3);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "RABBITMQ"})
    void a_queue_that_all_instances_have_read_gets_one_reader_for_events_without_links(Transport transport) {
        publisherTo(2, transport, Moved.class);
        var peer = registry.peer();
        peer.publisher().publish(new Moved("first", 1));
        registry.awaitEffects(1);
        registry.sql.execute("delete from " + registry.name + ".effect");

        for (int customer = 0; customer < 100; customer++)
            peer.publisher().publishAll(List.of(new Moved("c" + customer, 1), new Moved("c" + customer, 2)));

        registry.awaitInOrder(100, 2);
        assertThat(registry.count("(select distinct instance from {schema}.effect) used"))
                .isOne();
    }

    @Test
    void a_plain_client_reads_linked_events_in_their_order_and_with_bodies_that_have_no_link() throws Exception {
        var publisher = publisherTo(1, Transport.RABBITMQ, Moved.class);
        var factory = new ConnectionFactory();
        factory.setUri(RabbitNode.shared().uri());
        try (var connection = factory.newConnection()) {
            var channel = connection.createChannel();
            var queue = channel.queueDeclare().getQueue();
            channel.queueBind(queue, registry.name, "#");
            var read = new CopyOnWriteArrayList<Delivery>();
            channel.basicConsume(queue, true, (tag, delivery) -> read.add(delivery), tag -> {});

            move(publisher, 1, 3);

            await().until(() -> read.size() == 3);
            assertThat(read).allMatch(each -> each.getProperties().getHeaders().containsKey("tidings-link"));
            assertThat(read)
                    .map(each -> JsonMapper.shared().readTree(each.getBody()))
                    .noneMatch(each -> each.toString().contains("link"))
                    .map(each -> each.findValue("number").asInt())
                    .containsExactly(1, 2, 3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_existing_queue_on_rabbitmq_keeps_its_backlog_when_it_gets_or_loses_the_setting(boolean getsIt) {
        registry.use(Transport.RABBITMQ);
        registry.subscriber(queue -> getsIt ? queue : queue.ordered(), Moved.class)
                .close();
        var peer = registry.peer();
        for (int customer = 0; customer < 100; customer++)
            peer.publisher().publishAll(List.of(new Moved("c" + customer, 1), new Moved("c" + customer, 2)));

        for (int i = 0; i < 2; i++) registry.subscriber(queue -> getsIt ? queue.ordered() : queue, Moved.class);

        registry.awaitInOrder(100, 2);
    }
}
