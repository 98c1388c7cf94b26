package dev.tidings.postgres.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.Reserve;
import dev.tidings.postgres.fixtures.World;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Scheduled messages. */
@Tag("faults")
class ScheduledTest {

    private static final String QUEUE = "moves.queue";

    @RegisterExtension
    final World world = new World();

    private final ConcurrentLinkedQueue<Message<Moved>> came = new ConcurrentLinkedQueue<>();
    private final Map<String, Instant> arrived = new ConcurrentHashMap<>();

    @Test
    void a_scheduled_message_arrives_once_and_not_early() {
        var tidings = world.start(this::subscribed);

        var scheduled = tidings.callInTransaction(tx -> tx.schedule(Duration.ofSeconds(1), new Moved("chair", 1)));
        var plain = tidings.callInTransaction(tx -> tx.publish(new Moved("table", 1)));

        await().until(() -> came.size() == 2);
        assertThat(came)
                .extracting(Message::id)
                .containsExactlyInAnyOrder(plain.id(), scheduled.message().id());
        assertThat(came)
                .filteredOn(each -> each.id().equals(scheduled.message().id()))
                .allSatisfy(each -> assertThat(each.time()).isEqualTo(scheduled.due()));
        assertThat(arrived.getOrDefault(scheduled.message().id(), Instant.MIN)).isAfterOrEqualTo(scheduled.due());
        await().until(() -> world.outboxDepth() == 0);
        assertThat(world.count("select count(*) from {schema}.scheduled")).isZero();
        assertThat(world.inboxKeys()).isEqualTo(2);
    }

    /** Two instances would mix up the ids of one subject. */
    @Test
    void only_one_instance_moves_due_messages() throws Exception {
        for (var id : List.of("m1", "m2")) world.execute("""
                    insert into {schema}.scheduled
                           (source, message_id, due_at, lane, subject, must_route, exchange, routing_key, type, time,
                            media_type, correlation_id, body)
                    values ('s', '%s', now() - interval '1 minute', 0, 'x', false, 'e', 'k', 't', now(), 'c', 'c', '')
                    """.formatted(id));
        try (var other = world.dataSource().getConnection()) {
            other.setAutoCommit(false);
            try (var statement = other.createStatement()) {
                statement.execute("select " + world.schema() + ".scheduled_move(1)");
            }

            assertThat(world.count("select moved::bigint from {schema}.scheduled_move(10)"))
                    .isZero();
            other.commit();
        }
        assertThat(world.count("select moved::bigint from {schema}.scheduled_move(10)"))
                .isEqualTo(1);
    }

    @Test
    void messages_of_a_closed_instance_are_still_relayed() throws Exception {
        var first = world.start(application -> application.types(Moved.class));
        first.inTransaction(tx -> tx.schedule(Duration.ofHours(1), new Moved("chair", 1)));
        first.close();
        world.execute("update {schema}.scheduled set due_at = now()");

        world.start(this::subscribed);

        await().until(() -> came.size() == 1);
    }

    @Test
    void a_message_can_be_cancelled_until_it_leaves() {
        var tidings = world.start(this::subscribed);
        var cancelled = tidings.callInTransaction(tx -> tx.schedule(Duration.ofHours(1), new Moved("chair", 1)));
        var kept = tidings.callInTransaction(tx -> tx.schedule(Duration.ofMillis(500), new Moved("chair", 2)));

        assertThat(tidings.<Boolean>callInTransaction(
                        tx -> tx.cancel(cancelled.message().id())))
                .isTrue();

        assertThat(world.count("select count(*) from {schema}.scheduled where message_id = '"
                        + cancelled.message().id() + "'"))
                .isZero();
        await().until(() -> came.size() == 1);
        assertThat(came.peek().id()).isEqualTo(kept.message().id());
        assertThat(tidings.<Boolean>callInTransaction(
                        tx -> tx.cancel(kept.message().id())))
                .isFalse();
    }

    @Test
    void a_handler_schedules_in_its_own_transaction() {
        var failures = new AtomicReference<>(List.of("once"));
        var tidings = world.start(application ->
                subscribed(application.subscribe(Subscription.of("orders.queue").on(Reserve.class, (message, tx) -> {
                    tx.schedule(Duration.ofMillis(200), new Moved(message.data().order(), 1));
                    if (!failures.getAndSet(List.of()).isEmpty()) throw new IllegalStateException("first try");
                }))));

        var command = tidings.callInTransaction(tx -> tx.send(new Reserve("o1")));

        await().until(() -> came.size() == 1);
        assertThat(came.peek().causationId()).isEqualTo(command.id());
        assertThat(came.peek().correlationId()).isEqualTo(command.correlationId());
        tidings.close();
        assertThat(came).hasSize(1);
    }

    @Test
    void without_an_outbox_the_error_says_what_to_do() {
        try (var tidings = Tidings.builder()
                .source("urn:tidings:test")
                .broker(world.broker().connect())
                .format(CloudEventsJson.format())
                .types(Moved.class)
                .build()) {
            assertThatThrownBy(() ->
                            tidings.inTransaction(tx -> tx.schedule(Duration.ofSeconds(1), new Moved("chair", 1))))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("store(");
            assertThatThrownBy(() -> tidings.inTransaction(tx -> tx.cancel("id")))
                    .isInstanceOf(ConfigurationException.class);
        }
    }

    private Tidings.Builder subscribed(Tidings.Builder application) {
        return application.subscribe(Subscription.of(QUEUE).on(Moved.class, (message, tx) -> {
            arrived.putIfAbsent(message.id(), Instant.now());
            came.add(message);
        }));
    }
}
