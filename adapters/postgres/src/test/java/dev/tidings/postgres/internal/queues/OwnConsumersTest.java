package dev.tidings.postgres.internal.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.internal.publish.Copy;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.fixtures.Gate;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import dev.tidings.testkit.contract.broker.Names;
import dev.tidings.testkit.contract.broker.Received;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A publisher may delete its copy after a confirm, whichever way the message has taken to its own consumer. */
class OwnConsumersTest {

    private static final PublishOutcome CONFIRMED = new PublishOutcome.Confirmed();

    private final HikariDataSource pool = SharedDatabase.pool();
    private final Gate gate = new Gate(pool);
    private final String schema = "q" + UUID.randomUUID().toString().substring(0, 8);
    private final Names names = Names.fresh();
    private final List<Broker> brokers = new ArrayList<>();
    private final List<Delivery> deliveries = new CopyOnWriteArrayList<>();
    private final Semaphore arrivals = new Semaphore(0);
    private final List<String> threads = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() throws SQLException {
        gate.open();
        brokers.forEach(Broker::close);
        execute("drop schema {schema} cascade");
        pool.close();
    }

    @Test
    void an_acknowledged_first_copy_gets_rows_only_in_other_queues_even_in_one_that_was_just_bound() {
        var broker = started(names.topology());
        consume(broker, 9);
        started(Topology.empty().bind(names.exchange(), "#", "other"));

        var verdict = handed(broker, "a");
        deliveries.getLast().ack();
        gate.open();

        assertThat(verdict.join()).isEqualTo(CONFIRMED);
        assertThat(rowsOf("a")).containsExactly("other");
    }

    @Test
    void an_unsettled_one_has_a_row_before_its_confirm_and_loses_it_with_its_ack() {
        var broker = started(names.topology());
        consume(broker, 9);

        var rowsAtConfirm = handed(broker, "a").thenApply(outcome -> rowsOf("a"));
        gate.open();

        assertThat(rowsAtConfirm.join()).containsExactly(names.queue());
        assertThat(select("select waiting from {schema}.depths()")).containsExactly("0");
        deliveries.getLast().ack();
        await().until(() -> rowsOf("a").isEmpty());
        assertThat(received()).containsExactly("a");
    }

    /** Its own timer stores a delivery after 100 ms, so only the request explains an earlier row. */
    @Test
    void an_unsettled_one_is_stored_on_request() {
        var broker = started(names.topology());
        consume(broker, 10_000);

        await().until(() -> {
            deliveries.forEach(Delivery::ack);
            var text = UUID.randomUUID().toString();
            long timer = System.nanoTime() + Duration.ofMillis(100).toNanos();
            var verdict = publish(broker, Copy.FIRST, text);
            broker.admin().local().confirmNow();
            assertThat(verdict.join()).isEqualTo(CONFIRMED);
            return System.nanoTime() - timer < 0
                    && !select("select id from {schema}.message where id < 0 and body = '" + text + "'")
                            .isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"requeue", "give back", "end of the session", "close"})
    void a_delivery_from_memory_that_is_not_acknowledged_goes_to_another_instance(String end) throws SQLException {
        var broker = started(names.topology());
        var consumption = consume(broker, 9);
        var verdict = handed(broker, "a");

        consumption.close();
        if (end.equals("requeue")) deliveries.getLast().requeue();
        if (end.equals("give back")) consumption.giveBack();
        if (end.equals("end of the session")) execute("select {schema}.unsubscribe(queue, id) from {schema}.consumer");
        gate.open();
        assertThat(verdict.join()).isEqualTo(CONFIRMED);
        if (end.equals("close")) broker.close();

        started(names.topology()).consume(names.queue(), 9, this::receive);
        await().until(() -> received().equals(List.of("a", "a")));
        assertThat(deliveries.getLast().redelivered()).isTrue();
    }

    @Test
    void a_first_copy_behind_an_unsettled_row_comes_again_behind_it() {
        var broker = started(names.topology());
        consume(broker, 9);
        publish(broker, Copy.REPEATED, "a").join();
        publish(broker, Copy.FIRST, "b").join();
        await().until(() -> received().contains("b"));

        broker.close();
        started(names.topology()).consume(names.queue(), 9, this::receive);

        await().until(() -> received().size() == 4);
        assertThat(received()).containsExactly("a", "b", "a", "b");
    }

    @Test
    void deliveries_from_memory_end_when_a_statement_has_missed_their_binding() throws SQLException {
        var broker = started(names.topology());
        consume(broker, 9);
        execute("delete from {schema}.binding");

        for (var text : List.of("a", "b")) publish(broker, Copy.FIRST, text).join();

        assertThat(received()).doesNotContain("b");
    }

    @Test
    void beside_another_instance_only_half_of_the_prefetch_takes_a_shorter_way() throws SQLException {
        var broker = started(names.topology());
        consume(broker, 4);
        execute("select {schema}.replace_session(null, id, 3600000), {schema}.subscribe(id, id, '" + names.queue()
                + "', false, null, null, null) from gen_random_uuid() id");

        for (var text : List.of("a", "b", "c"))
            publish(broker, Copy.FIRST, text).join();

        await().until(() -> received().contains("c"));
        assertThat(threads.getLast()).isEqualTo("tidings-broker-reader");
    }

    @Test
    void one_that_can_get_no_row_is_not_confirmed() throws SQLException {
        var broker = started(names.topology());
        consume(broker, 9);
        execute("alter table {schema}.message add check (id > 0) not valid");

        var verdict = handed(broker, "a");
        gate.open();

        assertThat(verdict.join()).isInstanceOf(PublishOutcome.Unknown.class);
    }

    @Test
    void a_copy_that_may_have_ended_a_process_counts_as_redelivered() {
        var broker = started(names.topology());
        consume(broker, 9);

        publish(broker, Copy.REPEATED, "a").join();

        await().until(() -> !deliveries.isEmpty());
        assertThat(deliveries.getFirst().redelivered()).isTrue();
    }

    @Test
    void an_ordered_queue_takes_a_row_with_its_publish_unless_another_waits() throws SQLException {
        var broker = started(names.topology().orderedQueue(names.queue()));
        consume(broker, 9);

        execute("select {schema}.publish(null, '{\"\"}', '{" + names.queue() + "}', array['{}'], '{unannounced}')");
        publish(broker, Copy.FIRST, "a").join();

        await().untilAsserted(() -> assertThat(received()).containsExactly("unannounced", "a"));
    }

    /** A delivery that is acknowledged too late gets a row, with a negative id. */
    @Test
    void an_ordered_queue_whose_turn_is_proved_gets_a_first_copy_from_memory() {
        var broker = started(names.topology().orderedQueue(names.queue()));
        consume(broker, 9);

        await().until(() -> {
            var marks = select("select max(id) from {schema}.mark");
            var text = UUID.randomUUID().toString();
            var verdict = publish(broker, Copy.FIRST, text);
            await().until(() -> received().contains(text));
            deliveries.getLast().ack();
            assertThat(verdict.join()).isEqualTo(CONFIRMED);
            return select("select max(id) from {schema}.mark").equals(marks);
        });
    }

    /** The other subscriber may answer at once, and a crash must not let its answer come first. */
    @Test
    void a_message_for_another_queue_too_keeps_its_place_in_the_ordered_one_by_a_row() {
        var broker = started(names.topology().orderedQueue(names.queue()));
        consume(broker, 9);
        started(Topology.empty().bind(names.exchange(), "#", "other"));

        for (var text : List.of("just bound", "known")) {
            publish(broker, Copy.FIRST, text).join();

            assertThat(select("select id > 0 from {schema}.message where body = '" + text + "'"))
                    .containsExactly("t", "t");
            await().until(() -> received().contains(text));
            deliveries.getLast().ack();
        }
    }

    @Test
    void the_next_turn_begins_with_an_unsettled_delivery_from_memory() {
        var broker = started(names.topology().orderedQueue(names.queue()));
        var consumption = consume(broker, 9);
        var verdicts = List.of(publish(broker, Copy.FIRST, "a"), publish(broker, Copy.REPEATED, "b"));
        verdicts.forEach(CompletableFuture::join);
        publish(broker, Copy.FIRST, "c").join();
        await().until(() -> received().size() == 3);

        consumption.giveBack();
        started(names.topology()).consume(names.queue(), 9, this::receive);

        await().untilAsserted(() -> assertThat(received()).containsExactly("a", "b", "c", "a", "b", "c"));
        assertThat(deliveries.subList(3, 6)).allMatch(Delivery::redelivered);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "delete from {schema}.session",
                "insert into {schema}.consumer select queue, gen_random_uuid(), session, 0, true, false from {schema}.consumer",
                "insert into {schema}.returned select queue, 0 from {schema}.consumer",
                "update {schema}.mark set id = id + 1 where not is_taken"
            })
    void no_turn_is_proved_while_anything_may_come_first(String change) throws SQLException {
        consume(started(names.topology().orderedQueue(names.queue())), 9);
        var proof =
                "select ({schema}.in_turn(session, '{}', '{}', array[queue], array[id], '{\"{}\"}', '{\"{1}\"}'))[1]"
                        + " from {schema}.consumer where turn = 1";
        assertThat(select(proof)).containsExactly("{1}");

        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(change.replace("{schema}", schema));
            assertThat(SqlTexts.strings(connection, proof.replace("{schema}", schema)))
                    .containsExactly("{}");
            connection.rollback();
        }
    }

    @Test
    void a_consumer_whose_turn_has_not_come_gets_nothing() {
        consume(started(names.topology().orderedQueue(names.queue())), 9);
        var second = started(names.topology());
        var waiting = Received.unsettled();
        second.consume(names.queue(), 9, waiting);
        await().until(() -> select("select id from {schema}.consumer").size() == 2);

        for (var text : List.of("a", "b")) publish(second, Copy.FIRST, text).join();

        await().until(() -> received().size() + waiting.texts().size() == 2);
        assertThat(waiting.texts()).isEmpty();
    }

    @Test
    void all_ways_together_keep_the_order_of_the_queue_and_its_prefetch() throws InterruptedException {
        var broker = started(names.topology());
        consume(broker, 4);
        var random = new Random(43);
        var texts = new ArrayList<String>();
        var verdicts = new ArrayList<CompletableFuture<PublishOutcome>>();

        for (int acked = 0; acked < 150; ) {
            for (int burst = random.nextInt(1, 8); burst > 0; burst--) {
                texts.add("m" + texts.size());
                verdicts.add(publish(broker, random.nextInt(4) == 0 ? Copy.REPEATED : Copy.FIRST, texts.getLast()));
            }
            if (random.nextBoolean()) broker.admin().local().confirmNow();
            for (; acked < texts.size(); acked++) {
                arrivals.acquire();
                assertThat(deliveries.size() - acked).isLessThanOrEqualTo(4);
                deliveries.get(acked).ack();
            }
        }

        assertThat(verdicts).allMatch(each -> each.join().equals(CONFIRMED));
        await().until(() -> select("select id from {schema}.message").isEmpty());
        assertThat(received()).isEqualTo(texts);
    }

    @Test
    void a_schema_of_the_first_version_is_refused_until_a_client_may_update_it() throws SQLException {
        execute(PostgresBroker.script(schema).replace(BrokerTables.updateScript(new Schema(schema)), ""));
        var refused = PostgresBroker.builder(pool).migrate(false).schema(schema).build();
        brokers.add(refused);
        refused.start();
        assertThatThrownBy(refused.declare(names.topology()).toCompletableFuture()::join)
                .hasMessageContainingAll("outdated", "--broker --schema " + schema + " --after 1");
        assertThat(select("select {schema}.broker_version()")).containsExactly("1");

        started(names.topology());
        assertThat(select("select {schema}.broker_version()")).containsExactly("3");
        execute(BrokerTables.updateScript(new Schema(schema))); // an administrator may come second
    }

    private Broker started(Topology topology) {
        return started(PostgresBroker.builder(gate.dataSource()), topology);
    }

    private Broker started(PostgresBroker.Builder builder, Topology topology) {
        var broker = builder.schema(schema).build();
        brokers.add(broker);
        broker.start();
        BrokerSteps.declared(broker, topology);
        return broker;
    }

    /** Returns when a publish has taken its own row, so the reader expects nothing. */
    private Broker.Consumption consume(Broker broker, int prefetch) {
        var consumption = broker.consume(names.queue(), prefetch, this::receive);
        await().until(() -> {
            broker.publish(names.message("probe"), null, true)
                    .toCompletableFuture()
                    .join();
            return threads.contains("tidings-broker-writer");
        });
        await().until(() -> rowsOf("probe").isEmpty());
        return consumption;
    }

    private void receive(Delivery delivery) {
        threads.add(Thread.currentThread().getName());
        if (textOf(delivery).equals("probe")) {
            delivery.ack();
        } else {
            deliveries.add(delivery);
            arrivals.release();
        }
    }

    /** Closes the gate, so that the message can only arrive from memory. */
    private CompletableFuture<PublishOutcome> handed(Broker broker, String text) {
        gate.close();
        var verdict = publish(broker, Copy.FIRST, text);
        await().until(() -> received().contains(text));
        assertThat(verdict).isNotDone();
        return verdict;
    }

    private CompletableFuture<PublishOutcome> publish(Broker broker, Copy copy, String text) {
        return broker.publish(
                        copy.mark(new PendingMessage(names.message(text), null, false))
                                .message(),
                        null,
                        true)
                .toCompletableFuture();
    }

    private List<String> received() {
        return deliveries.stream().map(OwnConsumersTest::textOf).toList();
    }

    private static String textOf(Delivery delivery) {
        return new String(delivery.message().body(), StandardCharsets.UTF_8);
    }

    private List<String> rowsOf(String text) {
        return select("select q.name from {schema}.message m join {schema}.queue q on q.id = m.queue where body = '"
                + text + "'");
    }

    private List<String> select(String sql) {
        return new Database(pool).ask(connection -> SqlTexts.strings(connection, sql.replace("{schema}", schema)));
    }

    private void execute(String sql) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql.replace("{schema}", schema));
        }
    }
}
