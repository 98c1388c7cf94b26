package dev.tidings.e2e.repair;

import static dev.tidings.e2e.repair.Company.note;
import static dev.tidings.e2e.repair.Company.noting;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.Subscription;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.e2e.repair.Company.Billed;
import dev.tidings.e2e.repair.Company.Placed;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.operations.subscription.Seek;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** With no setting and no command, a queue ends up with every event that it is owed, once and in order. */
class LossesTest {

    private static final String MAILS = "healed-mails";

    @CommandType("card.charge")
    record Charge(int number) implements Command<Void> {}

    @TestFactory
    @Tag("faults")
    @Tag("rabbitmq")
    Stream<DynamicTest> each_transport_heals() {
        return new Cases()
                .add("on Kafka, a late start and deleted records heal", LossesTest::onKafka)
                .add(
                        "on RabbitMQ, a late start, a purge, a deleted binding and an empty broker heal",
                        LossesTest::onRabbit)
                .add(
                        "without the rights on RabbitMQ, a service works, and one trouble names them",
                        LossesTest::withoutRights)
                .add(
                        "a queue that is taken over repeats nothing, and does not wait for the old reader's events",
                        LossesTest::takeover)
                .add(
                        "in PostgreSQL, a late start and a purge heal, and a second subscriber gets nothing twice",
                        LossesTest::inPostgres)
                .add("a new handler gets what its version has published before the start", LossesTest::newHandler)
                .add(
                        "a slow handler's event is not fetched, and harmless operations pass the audit",
                        LossesTest::harmless)
                .add(
                        "a lost event without a body is a dead letter, and one without a link keeps its order",
                        LossesTest::incomplete)
                .add("a new queue gets no part of an old type, until a person seeks", LossesTest::oldType)
                .add("a command that only a pattern has taken reaches its handler", LossesTest::watchedCommand)
                .run();
    }

    private static void inPostgres(Company company) throws Exception {
        var shop = company.open("shop", builder -> builder);
        var stock = company.open("stock", noting("stock"));
        shop.place(0, 50);
        var mails = company.open("mails", noting(MAILS));
        shop.place(50, 60);
        mails.awaitEachOnceInOrder(60);

        mails.stop();
        shop.place(60, 80);
        company.purge(MAILS);
        shop.place(80, 90);
        mails.start();

        mails.awaitEachOnceInOrder(90);
        stock.awaitEachOnceInOrder(90);
        assertThat(company.audit().isProven()).isTrue();
        assertThat(mails.troubles()).isEmpty();
    }

    private static void onKafka(Company company) throws Exception {
        company.use(() -> KafkaBroker.builder(SharedKafka.servers(), "healing")
                .prefix("healing")
                .build());
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 50);
        var mails = company.open("mails", noting(MAILS));
        mails.awaitEachOnceInOrder(50);

        mails.stop();
        shop.place(50, 70);
        try (var admin = Admin.create(Map.of("bootstrap.servers", SharedKafka.servers()))) {
            var answers = new ConfigResource(ConfigResource.Type.TOPIC, "order.events.again");
            var settings = admin.describeConfigs(List.of(answers)).all().get().get(answers);
            assertThat(requireNonNull(settings).get("segment.ms").value())
                    .as("without it, bodies stay for a week")
                    .isEqualTo("600000");
            var topic = admin.describeTopics(List.of("order.events"))
                    .allTopicNames()
                    .get()
                    .get("order.events");
            for (var each : requireNonNull(topic).partitions())
                admin.deleteRecords(Map.of(
                                new TopicPartition(topic.name(), each.partition()), RecordsToDelete.beforeOffset(-1)))
                        .all()
                        .get();
        }
        shop.place(70, 80);
        mails.start();

        mails.awaitEachOnceInOrder(80);
    }

    private static void onRabbit(Company company) throws Exception {
        var vhost = new Vhost(company, ".*");
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 50);
        vhost.with(channel -> {
            channel.queueDeclare("peer", true, false, false, null);
            channel.queueBind("peer", "order.events", "#");
        });
        var mails = company.open("mails", noting(MAILS));
        mails.stop();
        shop.place(50, 60);
        vhost.with(channel -> channel.queuePurge(MAILS));
        mails.start();
        vhost.with(channel -> channel.queueUnbind(MAILS, "order.events", "order.placed"));
        shop.place(60, 70);
        mails.awaitEachOnceInOrder(70);
        vhost.with(channel -> assertThat(channel.messageCount("peer")).isEqualTo(20));

        mails.stop();
        shop.place(70, 90);
        vhost.loseAllData();
        shop.place(90, 120);
        mails.start();

        mails.awaitEachOnceInOrder(120);
        assertThat(mails.troubles()).isEmpty();
        assertThat(company.audit().hasLosses()).isFalse();
        // RabbitMQ withdraws the rights before it deletes a vhost, so the shop may have reported a refusal.
        await().untilAsserted(() -> assertThat(company.audit().doubts()).isEmpty());
    }

    private static void withoutRights(Company company) throws Exception {
        new Vhost(company, "^(order\\.events|" + MAILS + "(\\.dlq)?)$");
        var mails = company.open("mails", noting(MAILS));
        var shop = company.open("shop", builder -> builder.withoutHealing());

        await().until(() -> mails.troubles().equals(List.of("healing-refused")));
        shop.place(0, 10);

        mails.awaitEachOnceInOrder(10);
        assertThat(mails.tidings().troubles().getFirst().reason())
                .contains("order.events.again", "tidings.asks", "tidings.store.heal=false");
        mails.deploy(builder -> builder.withoutHealing().subscribe(noting(MAILS)));
        company.awaitCursors();
        await().until(() -> mails.troubles().isEmpty() && company.audit().isProven());
    }

    private static void takeover(Company company) throws Exception {
        var vhost = new Vhost(company, ".*");
        var shop = company.open("shop", builder -> builder);
        var taken = new CopyOnWriteArrayList<String>();
        vhost.declare(MAILS);
        Company.Office mails;
        try (var connection = vhost.connect()) {
            var channel = connection.createChannel();
            channel.basicConsume(
                    MAILS,
                    true,
                    (tag, delivery) -> taken.add(delivery.getProperties().getMessageId()),
                    tag -> {});
            shop.place(0, 20);
            mails = company.open("mails", noting(MAILS));
            await().until(() -> channel.consumerCount(MAILS) == 2);
            shop.place(20, 40);
            await().until(() -> taken.size() + mails.effects().size() == 40);
        }
        shop.place(40, 50);
        await().until(() -> taken.size() + mails.effects().size() == 50);
        await().until(() -> company.audit().queues().getFirst().completeUntil() != null);
        company.awaitCursors();

        assertThat(mails.effects()).hasSize(50 - taken.size()).hasSizeLessThan(30);
    }

    private static void newHandler(Company company) throws Exception {
        var billing = company.open("billing", noting("billing"));
        var second = billing.builder()
                .subscribe(noting("billing")
                        .on(
                                Billed.class,
                                (message, tx) -> note(tx, message.data().number())))
                .build();
        try (second) {
            second.inTransaction(tx ->
                    IntStream.range(0, 20).forEach(number -> tx.publish(new Billed("c" + number % 5, number))));
            await().until(() -> billing.count("outbox") == 0);
            second.start();
            // The old version gets some of these, and must hold them back too.
            billing.place(20, 40);
            await().until(() -> billing.count("unhandled") + billing.effects().size() >= 20);
            billing.tidings().close();

            billing.awaitEachOnceInOrder(40);
        }
    }

    private static void harmless(Company company) throws Exception {
        var release = new CountDownLatch(1);
        var runs = new AtomicInteger();
        var slow = Subscription.of("slow").on(Placed.class, (message, tx) -> {
            runs.incrementAndGet();
            release.await();
        });
        var mails = company.open(
                "mails",
                builder -> builder.subscribe(slow)
                        .subscribe(noting("each-copy").atLeastOnce())
                        .subscribe(noting("paused"))
                        .subscribe(Subscription.of("watcher").on(Billed.class, (message, tx) -> {})));
        var cold = company.open("cold", noting("cold"));
        cold.stop();
        mails.tidings().pauses().pause("paused", "maintenance");
        var shop = company.open("shop", builder -> builder);
        try (var second = mails.builder().subscribe(slow).build()) {
            second.start();
            shop.place(0, 1);
            // Two more rounds follow the first answer that names the event.
            await().until(() ->
                    mails.count("queue_cursor where queue = 'slow' and state::text like '%\"isBehind\": true%'") == 1);
            var named = Instant.now();
            await().until(() -> mails.count("queue_progress where seen_at > '" + named.plusSeconds(12) + "'") == 2);
            assertThat(mails.count("unhandled where queue = 'slow'")).isZero();
            release.countDown();

            var audit = company.operator().run("audit --wait");

            assertThat(audit.exitCode()).as(audit.output()).isZero();
            assertThat(audit.output()).contains("paused", "stopped", "it is at-least-once");
            assertThat(runs).hasValue(1);
        }
    }

    private static void incomplete(Company company) throws Exception {
        var mails = company.open("mails", noting(MAILS).on(Billed.class, (message, tx) -> {}));
        var shop = company.open("shop", builder -> builder.archiveWithoutBodies("order.billed"));
        mails.stop();
        var publisher = shop.tidings().publisher();
        publisher.publish(new Billed("ada", 0));
        publisher.publishAll(List.of(new Placed("overtaken", 9), new Placed("c0", 0)));
        publisher.publish(new Placed("c0", 1));
        shop.tidings().inTransaction(tx -> tx.publish(new Placed("erased", 8)));
        await().until(() -> shop.count("archive") == 5);
        shop.tidings().inTransaction(tx -> shop.tidings().events().erasePerson(tx, "erased"));
        await().until(() -> shop.count("archive where body is null") == 2);
        company.purge(MAILS);
        publisher.publish(new Placed("overtaken", 2));
        mails.start();

        mails.awaitEachOnce(3);

        assertThat(mails.effects()).containsExactly(2, 0, 1);
        assertThat(mails.tidings().deadLetters().list(UnhandledFilter.ALL, 0, 10))
                .extracting(letter -> letter.failure().reason())
                .containsExactlyInAnyOrder("body-gone", "body-gone", "overtaken");
        assertThat(company.audit().missing()).isEqualTo(2);
    }

    private static void watchedCommand(Company company) {
        var watcher = company.open(
                "audit",
                Subscription.of("audit").onPattern("card.commands", "#", (message, tx) -> Company.note(tx, 0)));
        var shop = company.open("shop", builder -> builder.types(Charge.class));
        shop.tidings().inTransaction(tx -> tx.publish(new Charge(0)));
        watcher.awaitEachOnce(1);
        await().until(() -> shop.count("archive_reader where queue = 'audit'") > 0);

        var cards = company.open(
                "cards",
                Subscription.of("cards")
                        .on(
                                Charge.class,
                                (message, tx) -> Company.note(tx, message.data().number())));

        cards.awaitEachOnce(1);
    }

    private static void oldType(Company company) throws Exception {
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 20);
        shop.execute("insert into archive_type values ('order.events', '', 'order.placed', now(), 'epoch')"
                + " on conflict (exchange, queue, type) do update set lost_until = 'epoch'");
        var mails = company.open("mails", noting(MAILS));
        await().until(() -> company.audit().queues().getFirst().completeUntil() != null);
        company.awaitCursors();
        assertThat(mails.effects()).isEmpty();

        new Seek(mails.service(), MAILS, Instant.now().minus(Duration.ofDays(3)), false).run("ada", "");

        mails.awaitEachOnceInOrder(20);
    }
}
