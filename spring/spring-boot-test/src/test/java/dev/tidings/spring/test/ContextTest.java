package dev.tidings.spring.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.EventClass;
import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.contracts.RecordContracts;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.resilience4j.BreakerSettings;
import dev.tidings.resilience4j.Resilience4jBreaker;
import dev.tidings.spi.Broker;
import dev.tidings.spi.MessageContracts;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.TidingsDataSource;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** What the annotation does to a context and to its database. */
@Tag("faults")
class ContextTest {

    private final DataSource database = new DriverManagerDataSource(
            SharedDatabase.SERVER.jdbcUrl(), SharedDatabase.SERVER.user(), SharedDatabase.SERVER.password());
    private final JdbcClient jdbc = JdbcClient.create(database);

    private final ApplicationContextRunner withoutDatabase = new ApplicationContextRunner()
            .withUserConfiguration(Annotated.class)
            .withPropertyValues("spring.application.name=bell");
    private final ApplicationContextRunner withDatabase = withoutDatabase
            .withBean(DataSource.class, () -> database)
            .withBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(database));

    @AutoConfigureTidings
    static class Annotated {}

    @EventType("bell.rung")
    record Rung(int times) {}

    @Test
    void a_slice_starts_although_the_application_serves_the_console() {
        withoutDatabase
                .withPropertyValues("tidings.console.enabled=true")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void a_slice_of_an_application_on_kafka_needs_no_server() {
        withoutDatabase
                .withPropertyValues("tidings.broker.type=kafka")
                .run(context -> assertThat(context).hasSingleBean(TestMessages.class));
    }

    @Test
    void contracts_are_described_with_the_format_of_the_application() {
        var described = new AtomicReference<String>();
        MessageContracts contracts =
                (type, format) -> described.updateAndGet(_ -> new RecordContracts().describe(type, format));

        withDatabase
                .withBean(MessageContracts.class, () -> contracts)
                .withBean(Subscription.class, () -> Subscription.of("bell").on(Rung.class, (_, _) -> {}))
                .run(_ -> Awaitility.await()
                        .untilAsserted(() -> assertThat(described.get()).contains("times")));
    }

    public static class Chime {
        public int times;
    }

    @Test
    void a_test_sees_an_object_of_an_event_class_as_it_was_published() {
        withoutDatabase
                .withBean(EventClass.class, () -> EventClass.of(Chime.class, "bell.chimed"))
                .withBean(
                        Subscription.class,
                        () -> Subscription.of("bell").on(Chime.class, (message, tx) -> {
                            var chime = message.data();
                            if (chime.times > 0) return;
                            for (chime.times = 1; chime.times <= 2; chime.times++) tx.publish(chime);
                        }))
                .run(context -> {
                    var messages = context.getBean(TestMessages.class);

                    messages.deliver(new Chime());

                    assertThat(messages.published(Chime.class))
                            .extracting(each -> each.times)
                            .containsExactly(1, 2);
                    assertThat(messages.published()).hasSize(2);
                });
    }

    @Test
    void only_schemas_of_tests_are_cleared_and_dropped() {
        var old = "tidings_test_" + Instant.now().minus(Duration.ofDays(2)).getEpochSecond() + "_0000000";
        var running = TestSchema.newName();
        for (var marked : List.of(old + "a", running, "tidings_test_other"))
            jdbc.sql("create schema %1$s; comment on schema %1$s is '%2$s'".formatted(marked, TestSchema.MARK))
                    .update();
        jdbc.sql("create schema " + old + "b").update();
        var real = PostgresStore.of(database, "real").migrate();
        real.parts().pauses().pause("real.queue", "a person");
        var before = schemas();

        withDatabase.withPropertyValues("tidings.store.schema=real").run(context -> {
            assertThat(schemas()).contains(context.getEnvironment().getProperty("tidings.store.schema"));
            assertThat(context.getBean(Tidings.class).pauses().list()).isEmpty();
            context.getBean(TestMessages.class).beginTest();
        });

        assertThat(real.parts().pauses().list()).hasSize(1);
        assertThat(before).contains(old + "a");
        assertThat(schemas())
                .containsExactlyInAnyOrderElementsOf(
                        before.stream().filter(name -> !name.equals(old + "a")).toList());
    }

    /** A new migration must say on which side its tables are. */
    @Test
    void each_table_is_cleared_or_belongs_to_the_running_context() {
        withDatabase.run(context -> assertThat(jdbc.sql(
                                "select relname from pg_class where relnamespace = ?::regnamespace and relkind in ('r', 'p') and not relispartition")
                        .param(context.getEnvironment().getProperty("tidings.store.schema"))
                        .query(String.class)
                        .list())
                .filteredOn(table -> !TestTables.CLEARED.contains(table))
                .containsExactlyInAnyOrder(
                        "announcement",
                        "archive_loss",
                        "archive_state",
                        "archive_step",
                        "archive_type",
                        "event_definition",
                        "event_projection",
                        "event_projector",
                        "event_tagging",
                        "inbox_consumer",
                        "inbox_horizon",
                        "instance_trouble",
                        "operator_note",
                        "outbox_floor",
                        "outbox_lane",
                        "outbox_relay",
                        "queue_holder",
                        "queue_progress",
                        "queue_start",
                        "queue_turn",
                        "recurrence",
                        "saga_wait_step",
                        "service_binding",
                        "service_broker_note",
                        "service_declaration",
                        "service_dropped",
                        "service_instance",
                        "service_link",
                        "service_owner",
                        "service_publication",
                        "service_queue",
                        "service_revision",
                        "service_saga_step",
                        "service_trend"));
    }

    static class TwoDatabases {

        @Bean
        @Primary
        DataSource unused() {
            return new DriverManagerDataSource("jdbc:none:");
        }

        @Bean
        @TidingsDataSource
        DataSource marked() {
            return new DriverManagerDataSource(
                    SharedDatabase.SERVER.jdbcUrl(), SharedDatabase.SERVER.user(), SharedDatabase.SERVER.password());
        }

        @Bean
        JdbcTransactionManager transactions(@TidingsDataSource DataSource marked) {
            return new JdbcTransactionManager(marked);
        }
    }

    @Test
    void the_schema_is_in_the_database_that_the_application_chose() {
        new ApplicationContextRunner()
                .withUserConfiguration(TwoDatabases.class, Annotated.class)
                .withPropertyValues("spring.application.name=bell")
                .run(context ->
                        assertThat(schemas()).contains(context.getEnvironment().getProperty("tidings.store.schema")));
    }

    @Test
    void a_store_of_the_application_is_refused() {
        withDatabase
                .withBean("ours", Store.class, InMemoryStore::create)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("defines its own Store, the bean 'ours'", "Leave the bean out"));
    }

    @Test
    void a_disabled_starter_is_refused() {
        withoutDatabase
                .withPropertyValues("tidings.enabled=false")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("finds no Tidings"));
    }

    @Test
    void a_broker_of_the_application_is_never_created() {
        withoutDatabase
                .withBean(Broker.class, () -> {
                    throw new IllegalStateException("would connect to RabbitMQ");
                })
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void without_a_database_messages_are_handled_and_failures_are_reported() {
        var tooOften = new IllegalArgumentException("too often");
        var bell = Subscription.of("bell.queue").on(Rung.class, (rung, tx) -> {
            if (rung.data().times() == 3) throw tooOften;
            tx.publish(new Rung(rung.data().times() + 1));
        });
        withoutDatabase.withBean(Subscription.class, () -> bell).run(context -> {
            var messages = context.getBean(TestMessages.class);

            messages.deliver(new Rung(1));

            assertThatThrownBy(messages::awaitHandled)
                    .hasMessageContaining("in bell.queue is a dead letter")
                    .cause()
                    .isSameAs(tooOften);
            assertThat(messages.published()).containsExactly(new Rung(2), new Rung(3));
            assertThatIllegalStateException().isThrownBy(messages::makeDue).withMessageContaining("without a store");
            context.getBean(InMemoryBroker.class).stop();
            assertThatIllegalStateException()
                    .isThrownBy(() -> messages.deliver(new Rung(1)))
                    .withMessageContaining("is stopped");
        });
    }

    @Test
    void a_wait_that_runs_out_names_the_work_that_is_left() {
        var answer = new CountDownLatch(1);
        var bell = Subscription.of("bell.queue").on(Rung.class, (rung, tx) -> answer.await());
        withoutDatabase.withBean(Subscription.class, () -> bell).run(context -> {
            var messages = context.getBean(TestMessages.class);
            messages.deliver(new Rung(1));
            Awaitility.setDefaultTimeout(Duration.ofMillis(20));
            try {
                assertThatThrownBy(messages::awaitHandled)
                        .hasMessageContainingAll("did not end", "bell.queue has 1 unhandled");
            } finally {
                Awaitility.setDefaultTimeout(Patience.OF_CONTRACTS);
                answer.countDown();
            }
        });
    }

    @Test
    void a_failed_broadcast_is_reported() {
        var broken = new IllegalStateException("broken");
        var bell = Subscription.of("bell.queue").broadcast().on(Rung.class, (rung, tx) -> {
            throw broken;
        });
        withoutDatabase.withBean(Subscription.class, () -> bell).run(context -> {
            var messages = context.getBean(TestMessages.class);

            messages.deliver(new Rung(1));

            assertThatThrownBy(messages::awaitHandled)
                    .hasMessageContaining("in bell.queue failed, and is dropped")
                    .cause()
                    .isSameAs(broken);
        });
    }

    @Test
    void messages_behind_an_open_breaker_are_reported_and_end_with_their_test() {
        var breaker = Resilience4jBreaker.of(
                "bell", BreakerSettings.DEFAULT.window(1, 1).open(Duration.ofDays(1)));
        var bell = Subscription.of("bell.queue").circuitBreaker(breaker).on(Rung.class, (rung, tx) -> {
            throw new IllegalStateException("broken");
        });
        withDatabase.withBean(Subscription.class, () -> bell).run(context -> {
            var messages = context.getBean(TestMessages.class);
            messages.beginTest();
            messages.deliver(new Rung(1));
            assertThatThrownBy(messages::awaitHandled).hasMessageContaining("broken");

            messages.deliver(new Rung(2));
            assertThatThrownBy(messages::awaitHandled).hasMessageContaining("the circuit breaker is open");

            messages.endTest();
            assertThat(messages.published()).isEmpty();
        });
    }

    @Test
    void a_user_who_may_not_create_schemas_is_told_the_grant() {
        var server = SharedDatabase.SERVER;
        jdbc.sql("create database strict").update();
        jdbc.sql("revoke create on database strict from current_user").update();
        var strict = new DriverManagerDataSource(
                server.jdbcUrl().replaceFirst("/[^/]+$", "/strict"), server.user(), server.password());

        withoutDatabase
                .withBean(DataSource.class, () -> strict)
                .withBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(strict))
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("grant create on database strict to " + server.user()));
    }

    private List<String> schemas() {
        return jdbc.sql("select nspname from pg_namespace")
                .query((row, number) -> row.getString(1))
                .list();
    }
}
