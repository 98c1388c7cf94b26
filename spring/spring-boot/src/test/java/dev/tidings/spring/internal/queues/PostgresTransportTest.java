package dev.tidings.spring.internal.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.Publisher;
import dev.tidings.ReplyType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.spi.Broker;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipLost;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.rabbit.FreePort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** {@code tidings.broker.type=postgres} needs no other server. */
class PostgresTransportTest {

    @RegisterExtension
    static final Database database = new Database();

    @CommandType("depth.sound")
    record Sound(int fathoms) implements Command<Sounded> {}

    @ReplyType("depth.sounded")
    record Sounded(int feet) {}

    private final ApplicationContextRunner bare = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
            .withPropertyValues(
                    "spring.application.name=harbour", "tidings.broker.type=postgres", "tidings.start-timeout=2m");

    @Test
    void order_patterns_broadcasts_and_requests_work() {
        var seen = new CopyOnWriteArrayList<String>();
        database.under(bare, 10)
                .withBean(
                        "ordered",
                        Subscription.class,
                        () -> Subscription.of("ordered")
                                .ordered()
                                .on(ShipSighted.class, (message, tx) -> seen.add("ordered")))
                .withBean(
                        "pattern",
                        Subscription.class,
                        () -> Subscription.of("audit")
                                .onPattern("ship.events", "#", (message, tx) -> seen.add("pattern")))
                .withBean(
                        "cache",
                        Subscription.class,
                        () -> Subscription.of("cache")
                                .broadcast()
                                .on(ShipSighted.class, (message, tx) -> seen.add("broadcast")))
                .withBean(
                        "lead",
                        Subscription.class,
                        () -> Subscription.of("lead")
                                .answer(
                                        Sound.class,
                                        (message, tx) ->
                                                new Sounded(6 * message.data().fathoms())))
                .run(context -> {
                    var tidings = context.getBean(Tidings.class);

                    assertThat(tidings.requester().request(new Sound(2), Duration.ofMinutes(2)))
                            .isEqualTo(new Sounded(12));
                    tidings.inTransaction(tx -> tx.publish(ShipSighted.called("Argo")));

                    await().untilAsserted(() ->
                            assertThat(seen).containsExactlyInAnyOrder("ordered", "pattern", "broadcast"));
                });
    }

    @Test
    void a_service_can_name_a_shared_database() {
        var seen = new CopyOnWriteArrayList<String>();
        database.under(bare, 10)
                .withBean(
                        Subscription.class,
                        () -> Subscription.of("logs")
                                .on(
                                        LogWritten.class,
                                        (message, tx) -> seen.add(message.data().entry())))
                .run(subscriber -> bare.withPropertyValues("tidings.scan-packages=dev.tidings.spring")
                        .withPropertyValues(Stream.of("url", "username", "password")
                                .map(key -> "tidings.broker.postgres." + key + "="
                                        + subscriber.getEnvironment().getProperty("spring.datasource." + key))
                                .toArray(String[]::new))
                        .run(publisher -> {
                            publisher.getBean(Publisher.class).publish(new LogWritten("from elsewhere"));

                            await().until(() -> seen.contains("from elsewhere"));
                        }));
    }

    @ParameterizedTest
    @CsvSource({
        "type=postgresql, tidings.broker.type",
        "uri=amqp://127.0.0.1, tidings.broker.type is postgres",
        "postgres.schema=tidings, is the schema of the store",
        "postgres.url=amqp://x, is no URL of PostgreSQL",
        "postgres.username=ada, its user or its password"
    })
    void a_wrong_setting_fails_the_start(String setting, String why) {
        database.under(bare, 10)
                .withPropertyValues("tidings.broker." + setting)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(why));
    }

    @Test
    void the_start_fails_without_a_database() {
        bare.run(context ->
                assertThat(context).getFailure().hasStackTraceContaining("the application has no DataSource"));
    }

    @Test
    void a_service_does_not_start_on_other_queues_while_its_messages_wait_in_postgresql() {
        var service = database.under(bare, 10).withPropertyValues("tidings.store.schema=leaving");
        service.withBean(Subscription.class, () -> Subscription.of("left").on(ShipLost.class, (message, tx) -> {}))
                .run(context -> {
                    await().until(() -> database.count("select count(*) from leaving.service_binding") > 0);
                    context.getBean(Tidings.class).stopConsuming();
                    context.getBean(Tidings.class).publisher().publish(new ShipLost("Pequod"));
                });

        service.withPropertyValues(
                        "tidings.broker.type=rabbitmq", "tidings.broker.uri=amqp://127.0.0.1:" + FreePort.take())
                .run(context -> assertThat(context).getFailure().hasMessageContaining("[left]"));
        var url = new AtomicReference<String>();
        var login = new ArrayList<String>();
        service.withPropertyValues("tidings.broker.type=rabbitmq")
                .withBean(Broker.class, () -> InMemoryBroker.create().connect())
                .run(own -> {
                    url.set("tidings.broker.postgres.url="
                            + own.getEnvironment().getProperty("spring.datasource.url"));
                    for (var key : List.of("username", "password"))
                        login.add("tidings.broker.postgres." + key + "="
                                + own.getEnvironment().getProperty("spring.datasource." + key));
                });
        var shared =
                service.withPropertyValues(login.toArray(String[]::new)).withPropertyValues(String.valueOf(url.get()));
        shared.run(sameDatabase -> assertThat(sameDatabase).hasNotFailed());
        shared.withPropertyValues(String.valueOf(url.get()).replaceFirst("/tidings$", "/postgres"))
                .run(other -> assertThat(other).getFailure().hasMessageContaining("names another database"));
        shared.withPropertyValues("tidings.broker.type=rabbitmq")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("is set, but tidings.broker.type is not postgres"));
    }
}
