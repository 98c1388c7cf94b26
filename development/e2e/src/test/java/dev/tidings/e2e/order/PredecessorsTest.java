package dev.tidings.e2e.order;

import static dev.tidings.e2e.order.Registry.publish;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.MessageProperties;
import dev.tidings.Ordering;
import dev.tidings.PublishOptions;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.change.Transport;
import dev.tidings.e2e.order.Registry.Billed;
import dev.tidings.e2e.order.Registry.Moved;
import dev.tidings.internal.store.EventLink;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.postgres.internal.monitoring.Unfinished;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.store.Backlog;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a linked event waits for, and what it does not wait for. */
@Tag("faults")
class PredecessorsTest {

    @RegisterExtension
    final Registry registry = new Registry();

    private final Tidings publisher = registry.publisher("customers");

    @EventType("tenant.touched")
    record Touched(@Subject(ordered = false) String customer, int number) implements Registry.Step {}

    private void failFirstEvents() {
        registry.beforeEffect = (step, tx) -> {
            if (step.data().number() == 1) throw new IllegalStateException("broken");
        };
    }

    private Tidings subscriberWithoutRetries(UnaryOperator<Subscription> settings, Class<?>... types) {
        return registry.subscriber(queue -> settings.apply(queue.retry(Backoff.none())), types);
    }

    private void awaitStored(String state, int count) {
        await().until(() -> registry.count("{schema}.unhandled where state = '" + state + "'") == count);
    }

    @Test
    void a_follower_names_the_dead_letter_that_holds_it_up_and_follows_its_replay() throws Exception {
        var subscriber = subscriberWithoutRetries(UnaryOperator.identity(), Moved.class);
        failFirstEvents();
        publish(publisher, new Moved("ada", 1), new Moved("ada", 2), new Moved("ada", 3));
        awaitStored("DEAD", 1);
        awaitStored("BEHIND", 2);

        long letter = subscriber
                .deadLetters()
                .list(UnhandledFilter.ALL, 0, 1)
                .getFirst()
                .id();
        assertThat(StoreInspection.of(registry.pool, registry.name).unfinished(List.of("ada")))
                .filteredOn(each -> each.place() == Backlog.Place.BLOCKED)
                .extracting(Unfinished::why)
                .containsExactly("dead letter " + letter + " holds it up", "dead letter " + letter + " holds it up");

        registry.beforeEffect = (step, tx) -> {};
        subscriber.deadLetters().replay(UnhandledFilter.ALL, ReplayPace.DEFAULT);
        registry.awaitInOrder(1, 3);
    }

    @ParameterizedTest
    @EnumSource(names = {"SKIP", "NONE"})
    void a_subscription_can_let_followers_pass_a_dead_letter(Ordering ordering) {
        subscriberWithoutRetries(queue -> queue.ordered(ordering), Moved.class);
        failFirstEvents();

        publish(publisher, new Moved("ada", 1), new Moved("ada", 2));

        registry.awaitEffects(1);
        assertThat(registry.effects()).containsEntry("ada", List.of(2));
    }

    @Test
    void a_coarse_subject_takes_no_lock_and_no_turn_and_blocks_nothing() {
        subscriberWithoutRetries(UnaryOperator.identity(), Touched.class);
        failFirstEvents();

        publish(publisher, new Touched("north", 1), new Touched("north", 2));

        registry.awaitEffects(1);
        assertThat(registry.count("{schema}_customers.outbox_subject")).isZero();
        assertThat(registry.count("{schema}.queue_turn where needed_until > now()"))
                .isZero();
    }

    @Test
    void a_follower_of_a_running_or_retried_event_is_backlog_and_no_trouble() throws Exception {
        var subscriber = registry.subscriber(UnaryOperator.identity(), Moved.class);
        var mayEnd = new CountDownLatch(1);
        registry.beforeEffect = (step, tx) -> mayEnd.await();
        for (int number = 1; number <= 100; number++) publish(publisher, new Moved("ada", number));

        await().until(() -> registry.count("{schema}.unhandled") > 50);

        assertThat(subscriber.troubles()).isEmpty();
        assertThat(registry.sql.queryForObject("select " + registry.name + ".work_due(null)", Integer.class))
                .isGreaterThan(50);
        mayEnd.countDown();
        registry.awaitInOrder(1, 100);
    }

    @Test
    void a_new_queue_waits_neither_for_earlier_events_nor_for_types_that_it_does_not_take() {
        publish(publisher, new Moved("ada", 0));
        await().until(() -> registry.count("{schema}_customers.outbox") == 0);
        registry.subscriber(Subscription::withoutHealing, Moved.class);

        publish(publisher, new Moved("ada", 1), new Billed("ada", 0), new Moved("ada", 2));

        registry.awaitInOrder(1, 2);
        assertThat(registry.count("{schema}.unhandled")).isZero();
    }

    @Test
    void an_event_from_between_the_binding_and_the_first_start_does_not_wait_for_an_earlier_one() {
        publish(publisher, new Moved("ada", 0));
        await().until(() -> registry.count("{schema}_customers.outbox") == 0);
        registry.subscriber(Subscription::withoutHealing, Moved.class).close();
        registry.sql.execute("truncate %1$s.queue_start, %1$s.queue_turn".formatted(registry.name));
        publish(publisher, new Moved("ada", 1));
        await().until(() -> registry.count("{schema}_customers.outbox") == 0);
        var stored = new CopyOnWriteArrayList<Integer>();
        registry.beforeEffect = (step, tx) -> stored.add(registry.count("{schema}.unhandled"));

        registry.subscriber(Subscription::withoutHealing, Moved.class);

        registry.awaitInOrder(1, 1);
        assertThat(stored).containsExactly(0);
    }

    @Test
    void a_renamed_queue_waits_for_an_event_that_its_former_name_was_owed() {
        registry.subscriber(UnaryOperator.identity(), Moved.class).close();
        publish(publisher, new Moved("ada", 1));
        await().until(() -> registry.count("{schema}_customers.outbox") == 0);
        registry.sql.queryForList("select tidings_broker.drop_queue(?)", registry.queue);
        registry.start(registry.builder("shipping")
                .store(PostgresStore.of(registry.pool, registry.name))
                .subscribe(Subscription.of(registry.queue + ".renamed")
                        .formerly(registry.queue)
                        .on(Moved.class, (message, tx) -> {})));

        await().until(() -> {
            publish(publisher, new Moved("ada", 2));
            return registry.count("{schema}.unhandled where predecessor_id is not null") > 0;
        });
        assertThat(registry.count("{schema}.inbox")).isZero();
    }

    @Test
    void an_event_whose_handler_was_deleted_blocks_nothing() {
        registry.subscriber(UnaryOperator.identity(), Moved.class, Billed.class).close();
        registry.subscribers(1, Moved.class);

        publish(publisher, new Moved("ada", 1), new Billed("ada", 0), new Moved("ada", 2));

        registry.awaitInOrder(1, 2);
    }

    @Test
    void an_instance_without_a_handler_waits_for_its_events_until_the_last_instance_with_it_has_stopped()
            throws Exception {
        var old = registry.subscriber(UnaryOperator.identity(), Moved.class, Billed.class);
        registry.awaitReaders(publisher, 1);
        old.stopConsuming();
        registry.subscribers(1, Moved.class);

        publish(publisher, new Billed("ada", 0), new Moved("ada", 1));
        awaitStored("BEHIND", 1);
        assertThat(registry.effects()).isEmpty();

        old.close();
        registry.awaitInOrder(1, 1);
        await().until(() -> registry.count("{schema}.queue_start") == 1);
    }

    @Test
    void an_old_instance_waits_for_an_event_whose_handler_a_new_version_has_added() {
        var old = registry.subscriber(UnaryOperator.identity(), Moved.class);
        registry.awaitReaders(publisher, 1);
        registry.subscriber(UnaryOperator.identity(), Moved.class, Billed.class).stopConsuming();

        publish(publisher, new Billed("ada", 1), new Moved("ada", 2));

        await().until(() -> registry.count("{schema}.unhandled where subject = 'ada'") == 2);
        old.close();
        registry.subscribers(1, Moved.class, Billed.class);
        await().untilAsserted(() -> assertThat(registry.effects()).containsEntry("ada", List.of(1, 2)));
    }

    @Test
    void an_event_whose_predecessor_never_arrives_becomes_a_dead_letter_that_names_it() throws Exception {
        registry.subscriber(UnaryOperator.identity(), Moved.class).close();
        registry.sql.execute(
                "update %s.queue_start set since = since - 3600e6, oldest = oldest - 3600e6".formatted(registry.name));
        var lost = publisher.callInTransaction(tx -> tx.publish(new Moved("ada", 0)));
        await().until(() -> registry.count("{schema}_customers.outbox") == 0);
        registry.sql.queryForList("select tidings_broker.drop_queue(?)", registry.queue);
        var subscriber = registry.subscriber(Subscription::withoutHealing, Moved.class);
        publish(publisher, new Moved("ada", 1), new Moved("ada", 2));
        awaitStored("BEHIND", 2);

        registry.sql.execute(
                "update %s.unhandled set waits_until = now() where waits_until is not null".formatted(registry.name));

        awaitStored("DEAD", 1);
        var failure = subscriber
                .deadLetters()
                .list(UnhandledFilter.ALL, 0, 1)
                .getFirst()
                .failure();
        assertThat(failure.reason()).isEqualTo("predecessor-missing");
        assertThat(failure.detail()).contains(lost.id());
        subscriber.deadLetters().replay(UnhandledFilter.ALL, ReplayPace.DEFAULT);
        registry.awaitInOrder(1, 2);
    }

    @Test
    void an_event_does_not_overtake_a_predecessor_that_comes_just_as_its_wait_ends() {
        subscriberWithoutRetries(UnaryOperator.identity(), Moved.class);
        failFirstEvents();
        var late = publisher.callInTransaction(tx -> tx.publish(new Moved("ada", 1)));
        publish(publisher, new Moved("ada", 2));
        awaitStored("BEHIND", 1);

        registry.sql.update(
                "update %s.unhandled set state = 'RETRY', due_at = now(), leads = true, waits_until = null, predecessor_id = ? where state = 'BEHIND'"
                        .formatted(registry.name),
                late.id());

        await().until(() ->
                registry.count("{schema}.unhandled where state = 'DEAD'") + registry.count("{schema}.effect") == 2);
        assertThat(registry.effects()).isEmpty();
    }

    private EventLink.Entry moved(long stamp, String id) {
        return new EventLink.Entry(stamp, id, registry.name, "customer.moved");
    }

    private void sendWithLink(String id, int number, EventLink.Entry own, EventLink.Entry... earlier) {
        var body = """
            {"specversion":"1.0","id":"%s","source":"urn:peer","type":"%s","subject":"ada",
             "data":{"customer":"ada","number":%d}}""".formatted(id, own.routingKey(), number);
        var headers = Map.<String, Object>of(EventLink.HEADER, new EventLink("ada", own, List.of(earlier)).text());
        var properties =
                new MessageProperties("application/cloudevents+json", null, id, null, null, null, null, null, headers);
        try (var peer = Transport.POSTGRES.connect(registry.pool, registry.name)) {
            peer.start();
            var message = new OutgoingMessage(own.exchange(), own.routingKey(), properties, body.getBytes(UTF_8));
            await().until(() ->
                    peer.publish(message, null, true).toCompletableFuture().get() instanceof PublishOutcome.Confirmed);
        }
    }

    @Test
    void an_event_from_before_the_first_start_is_parked_if_its_follower_has_gone_first() throws Exception {
        var early = moved(EventLink.stampOf(Instant.now().minusSeconds(60)), "early");
        var subscriber = registry.subscriber(UnaryOperator.identity(), Moved.class);
        registry.awaitReaders(publisher, 1);
        sendWithLink("late", 2, moved(EventLink.stampOf(Instant.now()), "late"), early);
        registry.awaitEffects(1);

        sendWithLink("early", 1, early);

        await().until(() -> registry.count("{schema}.unhandled where reason = 'overtaken'") == 1);
        assertThat(registry.effects()).containsEntry("ada", List.of(2));
        subscriber.deadLetters().replay(UnhandledFilter.ALL, ReplayPace.DEFAULT);
        registry.awaitEffects(2);
    }

    /** A version that starts during the outage binds the broker, and cannot tell the old instances. */
    @Test
    void an_event_of_a_new_handler_is_parked_if_an_old_instance_has_passed_it_after_an_outage() throws Exception {
        var old = registry.subscriber(UnaryOperator.identity(), Moved.class);
        registry.awaitReaders(publisher, 1);
        keepStoreSilent(Duration.ofSeconds(6));
        long now = EventLink.stampOf(Instant.now());
        var billed = new EventLink.Entry(now, "billed", registry.name + "-bills", "customer.billed");
        sendWithLink("moved", 2, moved(now + 1, "moved"), billed);
        registry.awaitEffects(1);
        old.close();
        registry.subscribers(1, Moved.class, Billed.class);

        sendWithLink("billed", 1, billed);

        await().until(() -> registry.count("{schema}.unhandled where reason = 'overtaken'") == 1);
        assertThat(registry.effects()).containsEntry("ada", List.of(2));
    }

    /** Blocks the regular look of the instances. */
    private void keepStoreSilent(Duration time) throws SQLException {
        try (var connection = registry.pool.getConnection();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("lock " + registry.name + ".queue_turn");
            var held = "select where clock_timestamp() > now() + interval '%d ms'".formatted(time.toMillis());
            await().until(() -> statement.executeQuery(held).next());
            connection.rollback();
        }
    }

    @Test
    void a_new_version_tells_the_old_instances_of_a_binding_before_the_broker_gets_it() {
        registry.subscribers(1, Moved.class);
        registry.sql.execute("""
            create table %1$s.seen (exchange text, was_bound boolean);
            create function %1$s.see() returns trigger language plpgsql as $$ begin
                insert into %1$s.seen select new.exchange, exists (select from tidings_broker.binding b where b.exchange = new.exchange);
                return null;
            end $$;
            create trigger see after insert on %1$s.queue_start for each row execute function %1$s.see()""".formatted(registry.name));

        registry.subscribers(1, Moved.class, Billed.class);

        assertThat(registry.sql.queryForList("select was_bound from " + registry.name + ".seen", Boolean.class))
                .containsExactly(false);
        await().until(() -> registry.count("{schema}.queue_start where since > 0") == 2);
    }

    @Test
    void a_link_that_a_peer_has_copied_to_its_own_message_is_ignored() {
        registry.subscribers(1, Moved.class);
        long now = EventLink.stampOf(Instant.now());

        sendWithLink("own", 1, moved(now + 1, "original"), moved(now, "never"));

        registry.awaitInOrder(1, 1);
    }

    @Test
    @Tag("rabbitmq")
    void a_queue_that_somebody_else_has_bound_with_fewer_keys_waits_only_for_those() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(RabbitNode.shared().uri());
        try (var connection = factory.newConnection()) {
            var channel = connection.createChannel();
            channel.exchangeDeclare("parcel.events", "topic", true);
            channel.queueDeclare(registry.queue, true, false, false, Map.of());
            channel.queueBind(registry.queue, "parcel.events", "parcel.eu");
        }
        registry.use(Transport.RABBITMQ);
        var handled = new CopyOnWriteArrayList<Integer>();
        registry.start(registry.builder("shipping")
                .broker(RabbitBroker.builder(RabbitNode.shared().uri())
                        .existingQueues(registry.queue)
                        .existingExchanges("parcel.events")
                        .build())
                .store(PostgresStore.of(registry.pool, registry.name))
                .subscribe(Subscription.of(registry.queue)
                        .on(
                                Scanned.class,
                                (message, tx) -> handled.add(message.data().number()))));
        var scanner = registry.start(registry.builder("scanner")
                .types(Scanned.class)
                .store(PostgresStore.of(registry.pool, registry.name + "_scanner")
                        .migrate()));

        scanner.inTransaction(tx -> {
            for (int number = 1; number <= 3; number++)
                tx.publish(
                        new Scanned("p1", number),
                        PublishOptions.none().routingKey(number == 2 ? "parcel.us" : "parcel.eu"));
        });

        await().untilAsserted(() -> assertThat(handled).containsExactly(1, 3));
    }

    @EventType(value = "parcel.scanned", routingKey = "parcel.*")
    record Scanned(@Subject String parcel, int number) {}

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("release-large")
    void a_transaction_can_publish_about_twenty_thousand_subjects(boolean joins) throws Exception {
        var events =
                IntStream.range(0, 20_000).mapToObj(i -> new Moved("c" + i, 1)).toList();

        if (joins)
            try (var connection = registry.pool.getConnection()) {
                connection.setAutoCommit(false);
                publisher.join(connection).publishAll(events);
                connection.commit();
            }
        else publisher.inTransaction(tx -> tx.publishAll(events));

        assertThat(registry.count("{schema}_customers.outbox_subject where link <> ''"))
                .isEqualTo(20_000);
    }
}
