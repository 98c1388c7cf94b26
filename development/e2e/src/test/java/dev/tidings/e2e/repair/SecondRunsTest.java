package dev.tidings.e2e.repair;

import static dev.tidings.e2e.repair.Company.note;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Pauses;
import dev.tidings.PublishOptions;
import dev.tidings.ReplyType;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.e2e.repair.Company.Billed;
import dev.tidings.e2e.repair.Company.Office;
import dev.tidings.e2e.repair.Company.Placed;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.operations.audit.Settlements;
import dev.tidings.operations.subscription.Repair;
import dev.tidings.operations.subscription.Seek;
import dev.tidings.saga.Saga;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** A handler runs again after a restore or a seek, and what it publishes takes effect once. */
class SecondRunsTest {

    private static final String BILLING = "billing";

    @CommandType("card.charge")
    record Charge(int number) implements Command<Charged> {}

    @ReplyType("card.charged")
    record Charged() {}

    @EventType("order.asked")
    record Asked() {}

    @TestFactory
    @Tag("faults")
    Stream<DynamicTest> work_runs_again() {
        return new Cases()
                .add("after a long step back, a queue waits for a repair", SecondRunsTest::longStepBack)
                .add("a repair counts although a round of healing is under way", SecondRunsTest::repairDuringRound)
                .add("a fixed handler runs again in order, and knows it", SecondRunsTest::seekAgain)
                .add("restored sagas charge once, and no deadline overtakes their replies", SecondRunsTest::sagas)
                .add("ids are the same in a batch, after a savepoint and after a rename", SecondRunsTest::renamed)
                .add("ids are the same through an append, a projection and a schedule", SecondRunsTest::projected)
                .add("a second run with other data or an invented subject is parked", SecondRunsTest::otherResult)
                .add(
                        "a short step back waits too, if the queue has published without stable ids",
                        SecondRunsTest::randomIds)
                .add(
                        "a restored publisher's lost changes fail the audit, and its later events heal",
                        SecondRunsTest::publisher)
                .add("a seek to now gives up what a purge has taken", SecondRunsTest::seekNow)
                .add("different messages of one cause never share an id", SecondRunsTest::distinctIds)
                .add("the follow-up of an old message is not too old for a saga's retention", SecondRunsTest::oldCause)
                .run();
    }

    private static void bill(Message<Placed> message, Transaction tx) {
        tx.publish(new Billed(message.data().customer(), message.data().number()));
    }

    private static Subscription billing(String queue) {
        return Subscription.of(queue).on(Placed.class, SecondRunsTest::bill);
    }

    private static Office books(Company company) {
        return company.open(
                "books",
                Subscription.of("books")
                        .on(
                                Billed.class,
                                (message, tx) -> note(tx, message.data().number())));
    }

    /** Charges 2n and 2n + 1 for the order n. No timeout helps it within a test. */
    private static Saga<Placed> saga() {
        return Saga.named("order", 1, Placed.class)
                .startedBy(Placed.class, Placed::number, placed -> placed)
                .deadline(Duration.ofDays(1))
                .step(
                        "first",
                        Charge.class,
                        order -> new Charge(2 * order.number()),
                        step -> step.timeout(Duration.ofHours(1)).compensation(Charge.class, order -> new Charge(-1)))
                .step(
                        "second",
                        Charge.class,
                        order -> new Charge(2 * order.number() + 1),
                        step -> step.timeout(Duration.ofHours(1)).compensation(Charge.class, order -> new Charge(-1)))
                .local("bill", (order, tx) -> {
                    tx.publish(new Billed(order.customer(), order.number()));
                    return order;
                });
    }

    private static Office cards(Company company) {
        return company.open("cards", Subscription.of("cards").answer(Charge.class, (message, tx) -> {
            note(tx, message.data().number());
            return new Charged();
        }));
    }

    /** Leaves the service stopped, on a backup from before twenty orders. */
    private static void loseTwenty(Company company, Office restored, Office books) {
        var shop = company.open("shop", builder -> builder);
        restored.backUp();
        shop.place(0, 20);
        books.awaitEachOnce(20);
        restored.restore();
    }

    private static void awaitRepeated(Office restored, Office books) {
        await().until(() -> restored.count("archive where type = 'order.billed'") == 20);
        await().until(() -> books.count(
                        "(select from inbox where run is not null group by id having max(handled_at) > min(handled_at) + interval '1 second') i")
                == 20);
        books.awaitEachOnce(20);
        assertThat(books.count("unhandled")).isZero();
    }

    private static void awaitNoted(Office publisher, String queue) {
        await().until(() -> publisher.count("archive_reader where queue = '" + queue
                        + "' and reached >= (select max(sent_at) from archive)")
                > 0);
    }

    private static void longStepBack(Company company) throws Exception {
        var again = new AtomicInteger();
        var billing = company.open(BILLING, Subscription.of(BILLING).on(Placed.class, (message, tx) -> {
            if (message.runsAgain()) again.incrementAndGet();
            note(tx, message.data().number());
        }));
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 20);
        billing.awaitEachOnce(20);
        await().until(() -> company.audit().queues().getFirst().completeUntil() != null);
        billing.backUp();
        shop.place(20, 50);
        awaitNoted(shop, BILLING);
        billing.restore();
        billing.ageBackup(BILLING, Duration.ofHours(1));

        billing.start();

        await().until(() -> company.audit().missing() == 30);
        await().until(() -> billing.troubles().containsAll(List.of("messages-missing", "queue-paused")));
        assertThat(billing.effects()).hasSize(20);
        assertThat(company.operator().run("repair billing --yes").output()).contains("handles 30 messages again");
        billing.awaitEachOnceInOrder(50);
        assertThat(again).hasValue(30);
        assertThat(company.audit().isProven()).isTrue();
    }

    private static void repairDuringRound(Company company) throws Exception {
        var handler = Subscription.of(BILLING)
                .on(Placed.class, (message, tx) -> note(tx, message.data().number()));
        var billing = company.open(BILLING, handler);
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 2);
        billing.awaitCursor(BILLING);
        billing.backUp();
        shop.place(2, 5);
        awaitNoted(shop, BILLING);
        billing.restore();
        billing.ageBackup(BILLING, Duration.ofHours(1));
        var store = billing.store();
        var pauses = new Pauses() {
            @Override
            public List<Pause> list() {
                return store.parts().pauses().list();
            }

            @Override
            public boolean pause(String queue, String why) {
                assertThatNoException().isThrownBy(() -> new Repair(billing.service(), queue).run("ada", "a restore"));
                return store.parts().pauses().pause(queue, why);
            }

            @Override
            public boolean resume(String queue) {
                return store.parts().pauses().resume(queue);
            }
        };

        billing.deploy(builder -> builder.subscribe(handler).store(new ForwardingStore(store) {
            @Override
            public Pauses pauses() {
                return pauses;
            }
        }));

        billing.awaitEachOnceInOrder(5);
    }

    private static void seekAgain(Company company) throws Exception {
        var books = books(company);
        var billing = company.open(BILLING, Subscription.of(BILLING).on(Placed.class, (message, tx) -> {
            if (message.runsAgain()) note(tx, message.data().number());
            bill(message, tx);
        }));
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 20);
        books.awaitEachOnce(20);
        awaitNoted(shop, BILLING);
        var seek = new Seek(billing.service(), BILLING, Instant.now().minus(Duration.ofHours(1)), true);
        assertThat(seek.plan()).anyMatch(sentence -> sentence.contains("run again for 20 messages"));

        seek.run("ada", "a fix");

        billing.awaitEachOnceInOrder(20);
        await().until(() -> books.count("inbox where length(run) > 28") >= 20);
        books.awaitEachOnce(20);
    }

    private static void sagas(Company company) {
        var books = books(company);
        var cards = cards(company);
        var orders = company.open("orders", builder -> builder.saga(saga()));
        var shop = company.open("shop", builder -> builder);
        shop.place(100, 101);
        await().until(() ->
                orders.count("queue_cursor where queue like '%.replies' and state::text like '%positions%'") == 1);
        cards.execute("delete from effect");
        books.execute("delete from effect");
        cards.stop();
        shop.place(0, 10);
        await().until(() -> orders.count("saga") == 11);
        orders.backUp();
        cards.start();
        shop.place(10, 20);
        books.awaitEachOnce(20);
        orders.restore();
        orders.execute("""
            update saga set due_at = now(), progress = jsonb_set(progress, '{deadline}', '"2020-01-01T00:00:00Z"') where status = 'RUNNING'""");

        orders.start();

        await().until(() -> orders.count("saga where status = 'COMPLETED'") == 21);
        cards.awaitEachOnce(40);
        books.awaitEachOnce(20);
    }

    private static void renamed(Company company) {
        var books = books(company);
        var billing = company.open(
                BILLING, Subscription.of(BILLING).batched(16).concurrency(1).on(Placed.class, (message, tx) -> {
                    var before = tx.connection().setSavepoint();
                    bill(message, tx);
                    tx.connection().rollback(before);
                    bill(message, tx);
                }));
        loseTwenty(company, billing, books);

        billing.deploy(builder -> builder.subscribe(billing("accounting").formerly(BILLING)));

        awaitRepeated(billing, books);
    }

    private static void projected(Company company) {
        var books = books(company);
        var billing = company.found(BILLING);
        billing.deploy(builder -> builder.subscribe(Subscription.of(BILLING)
                        .on(
                                Placed.class,
                                (message, tx) -> billing.tidings()
                                        .events()
                                        .append(
                                                tx,
                                                StreamId.of(
                                                        "order", message.data().number()),
                                                ExpectedVersion.any(),
                                                List.of(message.data()))))
                .project(Projection.named("bills")
                        .on(
                                Placed.class,
                                (event, tx) -> tx.schedule(
                                        Duration.ofMillis(1),
                                        new Billed("c", event.data().number())))));
        loseTwenty(company, billing, books);

        billing.start();

        awaitRepeated(billing, books);
    }

    private static void otherResult(Company company) {
        var books = books(company);
        var isSecond = new AtomicBoolean();
        var billing = company.open(BILLING, Subscription.of(BILLING).on(Placed.class, (message, tx) -> {
            int number = message.data().number();
            var subject = number == 0 ? UUID.randomUUID().toString() : "invoice-" + number;
            tx.publish(new Billed(subject, number == 1 && isSecond.get() ? 77 : number));
        }));
        loseTwenty(company, billing, books);
        isSecond.set(true);

        billing.start();

        await().until(() -> books.count("unhandled where state = 'DEAD' and reason = 'differs-from-first-run'") == 2);
        books.awaitEachOnce(20);
    }

    private static void randomIds(Company company) throws Exception {
        var hasSeenList = new AtomicBoolean();
        var billing =
                company.open(BILLING, Subscription.of(BILLING).concurrency(1).onBatch(Placed.class, (messages, tx) -> {
                    if (messages.size() > 1) hasSeenList.set(true);
                    messages.forEach(each -> bill(each, tx));
                }));
        var shop = company.open("shop", builder -> builder);
        // A message that comes alone has stable ids.
        for (int placed = 0; !hasSeenList.get(); placed += 50) {
            shop.place(placed, placed + 50);
            await().until(() -> billing.count("inbox") == shop.count("archive"));
        }
        await().until(() -> billing.count("queue_cursor where state::text like '%\"hasRandomIds\": true%'") == 1);
        billing.backUp();
        shop.place(100_000, 100_003);
        awaitNoted(shop, BILLING);
        billing.restore();

        billing.start();

        await().until(() -> company.audit().missing() == 3);
        assertThatThrownBy(() -> new Seek(billing.service(), BILLING, Instant.EPOCH, true).plan())
                .hasMessageContaining("without stable ids");
    }

    private static void publisher(Company company) throws Exception {
        var mails = company.open(
                "mails",
                Subscription.of("mails")
                        .on(
                                Placed.class,
                                (message, tx) -> note(tx, message.data().number())));
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 5);
        shop.backUp();
        shop.place(5, 10);
        awaitNoted(shop, "mails");
        mails.stop();
        shop.restore();
        shop.start();
        shop.place(10, 15);
        company.purge("mails");

        mails.start();

        mails.awaitEachOnceInOrder(15);
        assertThat(company.audit().lost()).isEqualTo(5);
        await().until(() -> mails.troubles().contains("changes-lost"));
        assertThat(Settlements.settle(company.services(), company.audit(), "ada", "entered again"))
                .isEqualTo(5);
        assertThat(company.audit().isProven()).isTrue();
    }

    private static void seekNow(Company company) throws Exception {
        var mails = company.open("mails", Company.noting("mails"));
        var shop = company.open("shop", builder -> builder);
        mails.stop();
        shop.place(100, 120);
        company.purge("mails");

        new Seek(mails.service(), "mails", null, false).run("ada", "they are obsolete");
        mails.start();
        shop.place(0, 10);

        awaitNoted(shop, "mails");
        mails.awaitEachOnceInOrder(10);
    }

    private static void distinctIds(Company company) {
        var books = books(company);
        var numbers = new AtomicInteger();
        MessageHandler<Placed> twice = (message, tx) -> tx.publishAll(
                List.of(new Billed("c", numbers.getAndIncrement()), new Billed("c", numbers.getAndIncrement())));
        company.open(
                BILLING,
                builder -> builder.subscribe(Subscription.of("one").on(Placed.class, twice))
                        .subscribe(Subscription.of("other").on(Placed.class, twice))
                        .subscribe(Subscription.of("each-copy").atLeastOnce().on(Placed.class, twice)));
        var shop = company.open("shop", builder -> builder);
        var sent = shop.place(0, 1).getFirst();
        books.awaitEachOnce(6);

        shop.tidings()
                .inTransaction(
                        tx -> tx.publish(sent.data(), PublishOptions.none().id(sent.id())));

        books.awaitEachOnce(8);
    }

    private static void oldCause(Company company) {
        var books = books(company);
        var cards = cards(company);
        var orders = company.open(
                "orders", builder -> builder.retention(Duration.ofDays(3)).saga(saga()));
        company.open(
                "intake", Subscription.of("intake").on(Asked.class, (message, tx) -> tx.publish(new Placed("c", 0))));
        await().until(() -> orders.count("saga_participation where step = 'forgotten-before'") == 1);
        var then = Instant.now().minus(Duration.ofDays(5));
        var id = new UUID(then.toEpochMilli() << 16 | 0x7000, Long.MIN_VALUE).toString();

        company.open("shop", builder -> builder.types(Asked.class))
                .tidings()
                .inTransaction(tx ->
                        tx.publish(new Asked(), PublishOptions.none().id(id).time(then)));

        books.awaitEachOnce(1);
        cards.awaitEachOnce(2);
    }
}
