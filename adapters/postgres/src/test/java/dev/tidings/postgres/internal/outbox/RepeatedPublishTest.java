package dev.tidings.postgres.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.AlreadyScheduledException;
import dev.tidings.Backoff;
import dev.tidings.NotPublishedException;
import dev.tidings.OutboxFullException;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.UnconfirmedException;
import dev.tidings.UnroutableException;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.fixtures.Gate;
import dev.tidings.postgres.fixtures.Idle;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.Reserve;
import dev.tidings.postgres.fixtures.TroubledBroker;
import dev.tidings.postgres.fixtures.UncertainCommits;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.Transactions;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows the guide's advice on how to repeat a publish, a transaction and a handler. */
@Tag("faults")
class RepeatedPublishTest {

    private static final String QUEUE = "moves.queue";
    private static final Moved CHAIR = new Moved("chair", 1);
    private static final Duration HOUR = Duration.ofHours(1);

    @RegisterExtension
    final World world = new World();

    private final PublishOptions sameId =
            PublishOptions.none().id(UUID.randomUUID().toString());

    private final Subscription moves = Subscription.of(QUEUE)
            .concurrency(1)
            .on(
                    Moved.class,
                    (message, tx) -> world.effect(tx::connection, message.data().thing(), "any"))
            .on(
                    Reserve.class,
                    (message, tx) -> world.effect(tx::connection, message.data().order(), "any"));

    @Test
    void an_unconfirmed_event_or_command_takes_effect_once_if_it_is_repeated_with_its_id() {
        var broker = new TroubledBroker(world.broker().connect());
        var publisher = world.start(broker, this::subscribed).publisher();
        var commandId = PublishOptions.none().id("reserve-o1");

        broker.losesConfirmOf(body -> true);
        assertThatThrownBy(() -> publisher.publish(CHAIR, sameId)).isInstanceOf(UnconfirmedException.class);
        assertThatThrownBy(() -> publisher.publish(new Reserve("o1"), commandId))
                .isInstanceOf(UnconfirmedException.class);
        broker.losesConfirmOf(body -> false);
        publisher.publish(CHAIR, sameId);
        publisher.publish(new Reserve("o1"), commandId);

        assertThat(effectsWhenIdle()).containsExactly("chair", "o1");
        assertThat(broker.published()).hasSize(4);
    }

    @Test
    void a_message_that_was_not_published_needs_no_id_for_its_repetition() {
        var broker = new TroubledBroker(world.broker().connect());
        var publisher = world.start(broker, this::subscribed).publisher();

        broker.refuses(body -> true);
        assertThatThrownBy(() -> publisher.publish(CHAIR)).isInstanceOf(NotPublishedException.class);
        broker.refuses(body -> false);
        world.broker().stop();
        assertThatThrownBy(() -> publisher.publish(CHAIR)).isInstanceOf(NotPublishedException.class);
        world.broker().start();
        publisher.publish(CHAIR);

        assertThat(effectsWhenIdle()).containsExactly("chair");
    }

    @Test
    void an_unroutable_command_can_be_sent_again_after_its_owner_has_started() {
        var publisher =
                world.start(application -> application.types(Reserve.class)).publisher();

        assertThatThrownBy(() -> publisher.send(new Reserve("o1"))).isInstanceOf(UnroutableException.class);
        world.start(this::subscribed);
        publisher.send(new Reserve("o1"));

        assertThat(effectsWhenIdle()).containsExactly("o1");
    }

    @Test
    void a_transaction_whose_database_was_unavailable_can_be_tried_again() {
        var gate = new Gate(world.dataSource());
        var tidings = start(Transactions.jdbc(gate.dataSource()));
        Tidings.Work move = tx -> {
            tx.publish(CHAIR);
            world.effect(tx::connection, "change", "any");
        };

        gate.refuse();
        assertThatThrownBy(() -> tidings.inTransaction(move)).isExactlyInstanceOf(UnavailableException.class);
        gate.open();
        assertThatThrownBy(() -> tidings.inTransaction(tx -> {
                    tx.publish(CHAIR);
                    world.effect(tx::connection, "change", "any");
                    try (var statement = tx.connection().createStatement()) {
                        statement.execute("select pg_terminate_backend(pg_backend_pid())");
                    }
                }))
                .isExactlyInstanceOf(UnavailableException.class);
        tidings.inTransaction(move);

        assertThat(effectsWhenIdle()).containsExactly("change", "chair");
    }

    @Test
    void a_transaction_that_met_a_full_outbox_can_be_tried_again_later() {
        var tidings = world.start(application -> subscribed(application).relay(World.BRISK.maxWaiting(1)));
        Tidings.Work move = tx -> {
            world.effect(tx::connection, "change", "any");
            tx.publish(CHAIR);
        };
        world.broker().stop();
        await().until(() -> !hasRoom(tidings, tx -> tx.publish(new Moved("table", 1))));

        assertThatThrownBy(() -> tidings.inTransaction(move)).isInstanceOf(OutboxFullException.class);
        world.broker().start();
        await().until(() -> hasRoom(tidings, move));

        assertThat(effectsWhenIdle()).containsOnlyOnce("change", "chair");
    }

    @Test
    void one_source_and_id_is_one_message_whatever_its_time_type_or_data() {
        var publisher = world.start(this::subscribed).publisher();
        var other = world.start(application -> application
                .source("urn:tidings:other")
                .owner("urn:tidings:test")
                .types(Moved.class));

        publisher.publish(CHAIR, sameId);
        publisher.publish(CHAIR, sameId.time(Instant.now().minus(Duration.ofDays(2))));
        publisher.publish(new Reserve("o1"), sameId);
        publisher.publish(new Moved("table", 2), sameId);
        other.publisher().publish(new Moved("lamp", 1), sameId);

        assertThat(effectsWhenIdle()).containsExactly("chair", "lamp");
    }

    @Test
    void a_repeated_schedule_tells_that_the_unconfirmed_commit_took_effect() {
        var commits = new UncertainCommits(world.dataSource());
        var tidings = start(Transactions.jdbc(commits.dataSource()));
        Tidings.Work remind = tx -> tx.schedule(HOUR, CHAIR, sameId);

        commits.loseNext(1);
        assertThatThrownBy(() -> tidings.inTransaction(remind)).isInstanceOf(UnconfirmedException.class);

        assertThatThrownBy(() -> tidings.inTransaction(remind)).isInstanceOf(AlreadyScheduledException.class);
    }

    @Test
    void a_schedule_that_is_repeated_after_its_message_has_left_succeeds_without_a_second_effect() {
        var commits = new UncertainCommits(world.dataSource());
        var tidings = start(Transactions.jdbc(commits.dataSource()));
        Tidings.Work remind = tx -> tx.schedule(Duration.ZERO, CHAIR, sameId);
        commits.loseNext(1);
        assertThatThrownBy(() -> tidings.inTransaction(remind)).isInstanceOf(UnconfirmedException.class);
        assertThat(effectsWhenIdle()).containsExactly("chair");

        tidings.inTransaction(remind);

        assertThat(effectsWhenIdle()).containsExactly("chair");
    }

    @Test
    void a_scheduled_message_is_replaced_if_it_is_cancelled_first() {
        var tidings = world.start(this::subscribed);
        var table = new Moved("table", 1);
        var id = tidings.callInTransaction(tx -> tx.schedule(HOUR, CHAIR, sameId))
                .message()
                .id();

        tidings.inTransaction(tx -> {
            assertThatThrownBy(() -> tx.schedule(Duration.ZERO, table, sameId))
                    .isInstanceOf(AlreadyScheduledException.class);
            assertThat(tx.cancel(id)).isTrue();
            tx.schedule(Duration.ZERO, table, sameId);
        });

        assertThat(effectsWhenIdle()).containsExactly("table");
    }

    @Test
    void the_id_of_a_message_is_one_idempotency_key_for_its_retries_and_replays() {
        var keys = new CopyOnWriteArrayList<String>();
        var tidings = world.start(application -> application.subscribe(Subscription.of(QUEUE)
                .retry(Backoff.fixed(Duration.ofMillis(1)).attempts(2))
                .on(Moved.class, (message, tx) -> {
                    keys.add(message.id());
                    world.effect(tx::connection, "chair", "any");
                    if (keys.size() <= 2) throw new IllegalStateException("after the payment");
                })));
        var id = tidings.callInTransaction(tx -> tx.publish(CHAIR)).id();
        var letters = tidings.deadLetters();
        await().until(() -> letters.count(UnhandledFilter.ALL) == 1);
        long letter = letters.list(UnhandledFilter.ALL, 0, 1).getFirst().id();

        assertThat(letters.replay(letter)).isTrue();
        assertThat(letters.replay(letter)).isFalse();
        await().until(() -> world.effects("chair") > 0);
        tidings.publisher().publish(CHAIR, PublishOptions.none().id(id));

        assertThat(effectsWhenIdle()).containsExactly("chair");
        assertThat(keys).containsExactly(id, id, id);
    }

    @Test
    void without_a_store_a_unique_key_of_source_and_id_detects_duplicates() throws SQLException {
        world.execute("create table {schema}.seen (source text, id text, primary key (source, id))");
        var note = "insert into " + world.schema() + ".seen values (?, ?) on conflict do nothing";
        var calls = new CopyOnWriteArrayList<String>();
        var own = Subscription.of(QUEUE).on(Moved.class, (message, tx) -> {
            calls.add(message.id());
            try (var statement = tx.connection().prepareStatement(note)) {
                statement.setString(1, message.source().toString());
                statement.setString(2, message.id());
                if (statement.executeUpdate() == 1) world.effect(tx::connection, "chair", "any");
            }
        });
        try (var tidings = Tidings.builder()
                .source("urn:tidings:test")
                .broker(world.broker().connect())
                .format(CloudEventsJson.format())
                .transactions(Transactions.jdbc(world.dataSource()))
                .subscribe(own)
                .build()) {
            tidings.start();

            tidings.publisher().publish(CHAIR, sameId);
            tidings.publisher().publish(CHAIR, sameId);

            assertThat(effectsWhenIdle()).containsExactly("chair");
            assertThat(calls).hasSize(2);
        }
    }

    private static boolean hasRoom(Tidings tidings, Tidings.Work work) {
        try {
            tidings.inTransaction(work);
            return true;
        } catch (OutboxFullException e) {
            return false;
        }
    }

    /** Starts a subscriber, and returns a publisher with these transactions. */
    private Tidings start(Transactions transactions) {
        world.start(this::subscribed);
        return world.start(application -> application.transactions(transactions).types(Moved.class));
    }

    private Tidings.Builder subscribed(Tidings.Builder application) {
        return application.subscribe(moves);
    }

    private List<String> effectsWhenIdle() {
        Idle.await(world, QUEUE);
        return world.texts("select id from {schema}.effect order by at");
    }
}
