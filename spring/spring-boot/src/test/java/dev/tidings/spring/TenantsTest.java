package dev.tidings.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.PublishOptions;
import dev.tidings.Recurring;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.UnavailableException;
import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.saga.Saga;
import dev.tidings.spi.Transactions;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipLost;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.SagaBeanTest.AssignBerth;
import dev.tidings.spring.SagaBeanTest.Voyage;
import dev.tidings.spring.internal.transaction.Ledger;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The tenant of a thread chooses the connection, or is required by Hibernate. */
@Tag("faults")
class TenantsTest {

    private static final ThreadLocal<@Nullable String> TENANT = new InheritableThreadLocal<>();

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @BeforeAll
    static void createTenants() {
        database.run("create database acme");
        database.run("create schema north; create table north.berth (ship text)");
        PostgresStore.of(to("/acme")).migrate();
        JdbcClient.create(to("/acme")).sql("create table berth (ship text)").update();
    }

    @AfterEach
    void leaveTenant() {
        TENANT.remove();
    }

    @Test
    void each_write_in_another_database_is_refused() {
        routing().run(context -> {
            var tx = context.getBean(Transaction.class);
            var events = context.getBean(EventStore.class);
            var entry = new LogWritten("lost");
            Runnable append = () -> events.append(StreamId.of("log", 1), ExpectedVersion.any(), List.of(entry));
            TENANT.set("acme");

            for (var write : List.<Runnable>of(
                    () -> tx.publish(entry),
                    () -> tx.schedule(Instant.now(), entry),
                    () -> tx.cancel("any"),
                    () -> events.erasePerson(tx, "ada"),
                    append))
                assertThatThrownBy(() -> inTransaction(context, () -> {
                            berth(tx);
                            write.run();
                        }))
                        .hasMessageContainingAll("another database", "acme");
            assertThatThrownBy(append::run).hasMessageContaining("another database");
            assertThat(JdbcClient.create(to("/acme"))
                            .sql("select from berth")
                            .query()
                            .listOfRows())
                    .isEmpty();
        });
    }

    @Test
    void a_joined_connection_to_another_database_is_refused() {
        database.under(harbour.application(), 4).run(context -> {
            try (var connection = to("/acme").getConnection()) {
                connection.setAutoCommit(false);
                var joined = context.getBean(Tidings.class).join(connection);
                assertThatThrownBy(() -> joined.publish(new LogWritten("lost")))
                        .hasMessageContaining("another database");
            }
        });
    }

    @Test
    void an_instance_of_its_own_publishes_from_another_database() {
        var pools = Map.of("acme", to("/acme"));
        var brokers = Map.of("acme", harbour.broker().connect());
        // snippet: instance-per-database
        var instances = new HashMap<String, Tidings>();
        pools.forEach((tenant, pool) -> {
            var tidings = Tidings.builder()
                    .source("urn:shop:orders:" + tenant)
                    .broker(requireNonNull(brokers.get(tenant)))
                    .format(CloudEventsJson.format())
                    .store(PostgresStore.of(pool).migrate())
                    .types(LogWritten.class)
                    .build();
            tidings.start();
            instances.put(tenant, tidings);
        });
        // end
        try (var acme = requireNonNull(instances.get("acme"))) {
            acme.inTransaction(tx -> tx.publish(new LogWritten("from acme")));
            await().untilAsserted(() -> assertThat(harbour.entries()).contains("from acme"));
        }
    }

    @Test
    void the_retry_of_a_message_in_another_database_is_parked() {
        var calls = new AtomicInteger();
        var subscription = Subscription.of("acme.queue")
                .formerly()
                .retry(Backoff.fixed(Duration.ofMillis(20)).attempts(2))
                .on(ShipSighted.class, (message, tx) -> {
                    if (calls.incrementAndGet() == 1) throw new IllegalStateException("once");
                    berth(tx);
                });
        routing().withBean(Subscription.class, () -> subscription).run(context -> {
            sendAs("acme", context);

            await().until(() -> calls.get() > 1
                    && database.count("select count(*) from tidings.unhandled where state <> 'DEAD'") == 0);
            assertThat(database.texts("select detail from tidings.unhandled where queue = 'acme.queue'"))
                    .singleElement()
                    .asString()
                    .contains("another database");
        });
    }

    @Test
    void a_schema_for_each_tenant_works_also_in_batches_and_other_databases_can_be_read() {
        var allSent = new CountDownLatch(1);
        var subscription = Subscription.of("north.queue")
                .formerly()
                .batched(5)
                .concurrency(1)
                .on(ShipSighted.class, (message, tx) -> {
                    allSent.await();
                    berth(tx);
                    tx.publish(new LogWritten("north"));
                });
        routing().withBean(Subscription.class, () -> subscription).run(context -> {
            for (int i = 0; i < 10; i++) sendAs("north", context);
            allSent.countDown();

            await().until(() -> harbour.entries().size() == 10);
            assertThat(database.count("select count(*) from north.berth")).isEqualTo(10);
            TENANT.set("acme");
            inTransaction(
                    context,
                    () -> assertThat(context.getBean(JdbcClient.class)
                                    .sql("select current_database()")
                                    .query()
                                    .singleValue())
                            .isEqualTo("acme"));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_projection_writes_to_the_schema_that_a_pool_chooses_for_the_tenant(boolean isPlainJava) {
        var tenant = isPlainJava ? "east" : "west";
        database.run("create schema %1$s; create table %1$s.berth (ship text)".formatted(tenant));
        var pool = new HikariDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                var connection = super.getConnection();
                connection.setSchema(Objects.requireNonNullElse(TENANT.get(), "public"));
                return connection;
            }
        };
        pool.setDataSource(database.another());
        var projection = Projection.named(tenant).formerly().on(LogWritten.class, (event, tx) -> {
            if (tenant.equals(TENANT.get())) berth(tx);
        });
        var application =
                application().withBean(DataSource.class, () -> pool).withBean(Projection.class, () -> projection);

        (isPlainJava ? application.withBean(Transactions.class, () -> Transactions.jdbc(pool)) : application)
                .run(context -> {
                    TENANT.set(tenant);
                    var entry = new LogWritten("moored");
                    context.getBean(EventStore.class)
                            .append(StreamId.of("log", tenant), ExpectedVersion.any(), List.of(entry, entry));

                    await().until(() -> database.count("select count(*) from " + tenant + ".berth")
                                    + database.berths().size()
                            == 2);
                    assertThat(database.berths()).isEmpty();
                });
    }

    @Test
    void ticks_projections_and_timeouts_need_no_default_tenant() {
        var tick =
                Recurring.of("watch", "* * * * * *", ZoneOffset.UTC, LogWritten.class, time -> new LogWritten("tick"));
        var projection = Projection.named("ships")
                .formerly()
                .on(ShipSighted.class, (event, tx) -> tx.publish(new LogWritten("projected for " + TENANT.get())));
        var saga = Saga.named("voyage", 1, Voyage.class)
                .startedBy(ShipSighted.class, ShipSighted::ship, sighted -> new Voyage(sighted.name()))
                .step(
                        "berth",
                        AssignBerth.class,
                        voyage -> new AssignBerth(voyage.ship()),
                        step -> step.irreversible()
                                .timeout(Duration.ofMillis(100))
                                .retry(Backoff.fixed(Duration.ofMillis(20)).attempts(3)));
        var asked = new AtomicInteger();
        var silent = Subscription.of("silent.queue").on(AssignBerth.class, (message, tx) -> asked.incrementAndGet());
        withoutDefaultTenant()
                .withBean(Recurring.class, () -> tick)
                .withBean(Projection.class, () -> projection)
                .withBean(Saga.class, () -> saga)
                .withBean(Subscription.class, () -> silent)
                .run(context -> {
                    sendAs("north", context);
                    context.getBean(EventStore.class)
                            .append(StreamId.of("ship", 1), ExpectedVersion.any(), List.of(ShipSighted.called("Argo")));

                    await().untilAsserted(() -> assertThat(harbour.entries()).contains("tick", "projected for north"));
                    await().until(() -> asked.get() > 1);
                });
    }

    @Test
    void work_without_a_tenant_is_parked_with_its_cause() {
        var once = Backoff.fixed(Duration.ofMillis(20)).attempts(1);
        var subscription =
                Subscription.of("nobody.queue").formerly().retry(once).on(ShipLost.class, (message, tx) -> {});
        var projection = Projection.named("losses").formerly().retry(once).on(ShipLost.class, (event, tx) -> {});
        withoutDefaultTenant()
                .withBean(Subscription.class, () -> subscription)
                .withBean(Projection.class, () -> projection)
                .run(context -> {
                    assertThatThrownBy(() -> context.getBean(Tidings.class).inTransaction(tx -> {}))
                            .isNotInstanceOf(UnavailableException.class);
                    harbour.publish(new ShipLost("Vasa"));
                    context.getBean(EventStore.class)
                            .append(StreamId.of("ship", 2), ExpectedVersion.any(), List.of(new ShipLost("Vasa")));

                    var reasons = await().until(
                                    () -> database.texts(
                                            "select detail from tidings.unhandled where queue = 'nobody.queue' union all select why from tidings.event_parked"),
                                    found -> found.size() == 2);
                    assertThat(reasons)
                            .allSatisfy(reason ->
                                    assertThat(reason).contains("no tenant").doesNotContain("did not answer"));
                });
    }

    private static void sendAs(String tenant, ApplicationContext context) {
        TENANT.set(tenant);
        context.getBean(Tidings.class).publisher().publish(ShipSighted.called("Argo"));
    }

    private static void berth(Transaction tx) {
        JdbcClient.create(new SingleConnectionDataSource(tx.connection(), true))
                .sql("insert into berth values ('Argo')")
                .update();
    }

    private static DataSource to(String path) {
        var connections = (DriverManagerDataSource) database.another();
        connections.setUrl("jdbc:postgresql://127.0.0.1:" + database.port() + path);
        return connections;
    }

    private ApplicationContextRunner routing() {
        var routing = new AbstractRoutingDataSource() {
            @Override
            protected @Nullable Object determineCurrentLookupKey() {
                return TENANT.get();
            }
        };
        routing.setDefaultTargetDataSource(database.another());
        routing.setTargetDataSources(Map.of("acme", to("/acme"), "north", to("/tidings?currentSchema=north")));
        return application().withBean(DataSource.class, () -> routing);
    }

    private ApplicationContextRunner withoutDefaultTenant() {
        return Ledger.withJpa(application())
                .withBean(
                        HibernatePropertiesCustomizer.class,
                        () -> properties ->
                                properties.put("hibernate.tenant_identifier_resolver", new RequiredTenant()));
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 8)
                .withPropertyValues("tidings.propagate=tenant")
                .withBean(TenantOfThread.class);
    }

    private static void inTransaction(ApplicationContext context, Runnable work) {
        new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                .executeWithoutResult(status -> work.run());
    }

    static final class RequiredTenant implements CurrentTenantIdentifierResolver<String> {
        @Override
        public String resolveCurrentTenantIdentifier() {
            return requireNonNull(TENANT.get(), "no tenant");
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }
    }

    static final class TenantOfThread implements MessageInterceptor {
        @Override
        public PublishOptions publishing(Record data, PublishOptions options) {
            var tenant = TENANT.get();
            return tenant != null ? options.extension("tenant", tenant) : options;
        }

        @Override
        public void handling(Message<?> message, MessageInterceptor.Next next) throws Exception {
            TENANT.set(message.extensions().get("tenant"));
            try {
                next.run();
            } finally {
                TENANT.remove();
            }
        }
    }
}
