package dev.tidings.e2e.repair;

import static dev.tidings.e2e.repair.Company.noting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Subscription;
import dev.tidings.e2e.repair.Company.Billed;
import dev.tidings.e2e.repair.Company.Office;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** A healthy system passes the audit and the doctor, and reports no trouble, whatever routine work is done on it. */
@Tag("release-large")
@Tag("rabbitmq")
class RoutineWorkTest {

    private static final String MAILS = "mails";

    @TestFactory
    Stream<DynamicTest> nothing_raises_an_alarm() {
        return new Cases()
                .add("a temporary queue reads all events", RoutineWorkTest::temporaryQueue)
                .add("the only reader of a broadcast restarts", RoutineWorkTest::broadcast)
                .add("the services move to another RabbitMQ", RoutineWorkTest::blueGreen)
                .add("a subscription is removed by the guide", RoutineWorkTest::removed)
                .add("a worker with an empty queue is scaled to zero", RoutineWorkTest::scaledToZero)
                .add("a database is restored beside an intact broker", RoutineWorkTest::restored)
                .run();
    }

    private static void temporaryQueue(Company company) throws Exception {
        var vhost = new Vhost(company, ".*");
        var mails = company.open("mails", noting(MAILS));
        var shop = company.open("shop", builder -> builder);
        try (var connection = vhost.connect()) {
            var channel = connection.createChannel();
            channel.queueBind(channel.queueDeclare().getQueue(), "order.events", "#");
            shop.place(0, 10);

            assertHealthy(company, vhost, shop, mails);
        }
    }

    private static void broadcast(Company company) throws Exception {
        var vhost = new Vhost(company, ".*");
        var screen = company.open(
                "screen",
                Subscription.of("screen").on(Billed.class, (message, tx) -> {}).broadcast());
        var shop = company.open("shop", noting(MAILS));
        shop.tidings().inTransaction(tx -> tx.publish(new Billed("ada", 0)));
        screen.stop();
        shop.tidings().inTransaction(tx -> tx.publish(new Billed("ada", 1)));
        company.awaitQuiet();
        screen.start();

        assertHealthy(company, vhost, shop, screen);
    }

    private static void blueGreen(Company company) throws Exception {
        new Vhost(company, ".*");
        var mails = company.open("mails", noting(MAILS));
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 10);
        mails.awaitEachOnceInOrder(10);
        mails.awaitCursor(MAILS);

        var green = new Vhost(company, ".*");
        green.declare(MAILS);
        company.stop();
        mails.start();
        shop.start();
        shop.place(10, 20);

        assertHealthy(company, green, shop, mails);
        mails.awaitEachOnceInOrder(20);
    }

    private static void removed(Company company) throws Exception {
        var vhost = new Vhost(company, ".*");
        var mails = company.open(
                "mails",
                builder -> builder.subscribe(noting(MAILS))
                        .subscribe(Subscription.of("old").on(Company.Placed.class, (message, tx) -> {})));
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 10);
        mails.awaitCursor("old");
        mails.deploy(builder -> builder.subscribe(noting(MAILS)));

        await().untilAsserted(() -> assertPasses(company, vhost, "queues remove old"));
        shop.place(10, 20);

        assertHealthy(company, vhost, shop, mails);
    }

    private static void scaledToZero(Company company) throws Exception {
        var vhost = new Vhost(company, ".*");
        var mails = company.open("mails", noting(MAILS));
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 10);
        mails.awaitEachOnceInOrder(10);
        mails.stop();

        assertHealthy(company, vhost, shop);
    }

    private static void restored(Company company) throws Exception {
        var vhost = new Vhost(company, ".*");
        var mails = company.open("mails", noting(MAILS));
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 10);
        mails.awaitEachOnceInOrder(10);
        mails.backUp();
        mails.restore();
        mails.start();
        shop.place(10, 20);

        assertHealthy(company, vhost, shop, mails);
        mails.awaitEachOnceInOrder(20);
    }

    private static void assertHealthy(Company company, Vhost vhost, Office... running) throws Exception {
        assertPasses(company, vhost, "audit --wait");
        assertThat(assertPasses(company, vhost, "doctor")).doesNotContain("queues remove");
        for (var each : running) assertThat(each.troubles()).isEmpty();
    }

    private static String assertPasses(Company company, Vhost vhost, String verb) throws Exception {
        var run = company.operator().on(vhost.uri()).run(verb);
        assertThat(run.exitCode()).as(run.output()).isZero();
        return run.output();
    }
}
