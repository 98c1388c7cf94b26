package dev.tidings.postgres.internal.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.Ordering;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.OutgoingMessage;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One source and id is one message, whatever the times of its copies. */
@Tag("faults")
class MessageIdentityTest {

    private static final String QUEUE = "moves.queue";
    private static final Moved CHAIR = new Moved("chair", 1);
    private static final PublishOptions X = PublishOptions.none().id("x");

    /** As release 9e1fd961 stores a key. */
    private static final String OLD_INSERT = """
        insert into {schema}.inbox (consumer, source, id, time) values ('moves.queue', 'urn:tidings:test', '%s', '%s')
        on conflict do nothing returning id""";

    @RegisterExtension
    final World world = new World();

    private final AtomicInteger calls = new AtomicInteger();

    private final Subscription moves = Subscription.of(QUEUE).on(Moved.class, (message, tx) -> {
        calls.incrementAndGet();
        world.effect(tx::connection, message.data().thing(), "any");
    });

    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void a_publish_that_is_repeated_with_its_id_takes_effect_once(int batch) {
        var tidings = start(batch == 1 ? moves : moves.batched(batch));

        for (int attempt = 0; attempt < 2; attempt++) {
            tidings.publisher().publish(CHAIR, X);
            tidings.inTransaction(tx -> tx.publish(CHAIR, X));
        }

        assertThat(effectsWhenIdle()).isOne();
    }

    @Test
    void a_generated_id_can_be_repeated_on_another_day_and_by_a_schedule() throws Exception {
        // A lookup can miss a key that is just moving to its partition. The handler then runs, and rolls back.
        world.execute("select {schema}.inbox_add_day(current_date + n) from generate_series(-1, 1) n");
        var tidings = start(moves);
        var again = PublishOptions.none().id(tidings.publisher().publish(CHAIR).id());

        tidings.publisher().publish(CHAIR, again.time(Instant.now().plus(2, ChronoUnit.DAYS)));
        tidings.inTransaction(tx -> tx.schedule(Duration.ZERO, CHAIR, again));

        assertThat(effectsWhenIdle()).isOne();
        assertThat(calls).hasValue(1);
    }

    @Test
    void a_copy_has_no_effect_while_the_key_moves_to_a_new_partition() throws Exception {
        var tidings = world.start(application ->
                application.store(world.postgresStore().withFrozenPartitions()).subscribe(moves));
        var original = tidings.publisher().publish(CHAIR);
        assertThat(effectsWhenIdle()).isOne();

        try (var maker = world.dataSource().getConnection();
                var statement = maker.createStatement()) {
            maker.setAutoCommit(false);
            statement.execute("select %s.inbox_add_day('%s', 60000)".formatted(world.schema(), original.time()));
            tidings.publisher().publish(CHAIR, X.id(original.id()).time(original.time()));
            await().until(() -> world.count("select count(*) from pg_stat_activity where wait_event_type = 'Lock'"
                            + " and query like '%{schema}.inbox_lookup%'")
                    == 1);
            maker.commit();
        }

        assertThat(effectsWhenIdle()).isOne();
    }

    @Test
    void a_foreign_event_with_a_new_amqp_timestamp_takes_effect_once() {
        start(moves);
        var body = """
            {"specversion": "1.0", "id": "x", "source": "/other", "type": "thing.moved",
             "data": {"thing": "chair", "number": 1}}""".getBytes(UTF_8);

        try (var other = world.broker().connect()) {
            other.start();
            for (var time : List.of(Instant.now().minusSeconds(60), Instant.now())) {
                var properties = new MessageProperties(
                        "application/cloudevents+json", null, null, null, null, null, null, time, Map.of());
                other.publish(new OutgoingMessage("", QUEUE, properties, body), null, true)
                        .toCompletableFuture()
                        .join();
            }
        }

        assertThat(effectsWhenIdle()).isOne();
    }

    @Test
    void copies_that_two_instances_handle_at_once_take_effect_once() {
        var both = new CountDownLatch(2);
        var meeting = Subscription.of(QUEUE)
                .ordered(Ordering.NONE)
                .concurrency(1)
                .on(Moved.class, (message, tx) -> {
                    both.countDown();
                    both.await();
                    world.effect(tx::connection, "chair", "any");
                });
        start(meeting);
        var tidings = start(meeting);

        for (int copy = 0; copy < 4; copy++) tidings.publisher().publish(CHAIR, X); // more than one instance prefetches

        assertThat(effectsWhenIdle()).isOne();
    }

    @Test
    void a_key_of_an_earlier_release_reveals_a_copy_with_another_time() {
        var millisecond = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        var generated = idOf(millisecond);
        world.texts(OLD_INSERT.formatted("x", millisecond.minus(1, ChronoUnit.DAYS)));
        world.texts(OLD_INSERT.formatted(generated, millisecond.plusNanos(7_000)));
        var tidings = start(moves);

        tidings.publisher().publish(CHAIR, X);
        tidings.publisher().publish(CHAIR, X.id(generated));
        tidings.publisher().publish(CHAIR, X.id(generated).time(millisecond));

        assertThat(effectsWhenIdle()).isZero();
    }

    @Test
    void an_instance_of_an_earlier_release_sees_the_keys_of_this_one() {
        var message = start(moves).publisher().publish(CHAIR, X);
        assertThat(effectsWhenIdle()).isOne();

        assertThat(world.texts(OLD_INSERT.formatted("x", message.time()))).isEmpty();
    }

    @Test
    void a_dead_letter_stays_as_a_record_after_a_copy_with_another_time() {
        var tidings = start(
                Subscription.of(QUEUE).deadLetterOn(IllegalStateException.class).on(Moved.class, (message, tx) -> {
                    if (calls.incrementAndGet() == 1) throw new IllegalStateException("once");
                }));
        tidings.publisher().publish(CHAIR, X);
        await().until(() -> world.deadLetters() == 1);
        world.texts(OLD_INSERT.formatted("x", Instant.now().minusSeconds(3_600)));

        tidings.deadLetters()
                .replay(tidings.deadLetters()
                        .list(UnhandledFilter.ALL, 0, 1)
                        .getFirst()
                        .id());

        assertThat(effectsWhenIdle()).isZero();
        assertThat(calls).hasValue(1);
        assertThat(world.texts("select discard_reason from {schema}.unhandled where length(body) > 0"))
                .containsExactly("a message with the same source and id has taken effect");
    }

    @Test
    void copies_of_a_scheduled_message_collide_after_the_day_of_its_id_is_dropped() throws Exception {
        var id = idOf(Instant.parse("2026-01-01T12:00:00Z"));
        world.execute("select {schema}.inbox_add_day('2026-01-01')");
        assertThat(add(id, Instant.now())).isTrue();

        world.execute("drop table {schema}.inbox_20260101");

        assertThat(add(id, Instant.now().plusSeconds(1))).isFalse();
    }

    @Test
    void a_message_with_a_generated_id_needs_one_row() throws Exception {
        world.execute("select {schema}.inbox_add_day(current_date + n) from generate_series(-1, 1) n");
        start(moves).publisher().publish(CHAIR);

        assertThat(effectsWhenIdle()).isOne();
        assertThat(world.count("select count(*) from {schema}.inbox")).isOne();
    }

    private boolean add(String id, Instant time) throws Exception {
        try (var connection = world.dataSource().getConnection()) {
            return world.store()
                    .inbox()
                    .add(connection, List.of(new InboxKey(QUEUE, URI.create("/any"), id, time)), Map.of());
        }
    }

    private static String idOf(Instant millisecond) {
        return new UUID(millisecond.toEpochMilli() << 16 | 0x7000, Long.MIN_VALUE).toString();
    }

    private Tidings start(Subscription subscription) {
        return world.start(application -> application.subscribe(subscription));
    }

    private long effectsWhenIdle() {
        await().until(() -> world.count("select count(*) from {schema}.scheduled") == 0
                && world.outboxDepth() == 0
                && world.broker().waiting(QUEUE) + world.broker().unsettled(QUEUE) == 0
                && world.count("select count(*) from {schema}.unhandled where state <> 'DISCARDED'") == 0);
        return world.effects("chair");
    }
}
