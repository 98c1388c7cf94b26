package dev.tidings.spring;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.moorings.Mooring;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipArrived;
import dev.tidings.spring.Fleet.ShipSighted;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.annotation.Transactional;

/** Interceptor beans and the property {@code tidings.propagate}. */
@Tag("faults")
class ContextTest {

    private static final ThreadLocal<@Nullable String> TENANT = new ThreadLocal<>();

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void hibernate_has_the_tenant_from_the_begin_to_the_flush_in_batches_and_projections() {
        database.run("create table mooring (ship text primary key, tenant text not null)");
        database.under(harbour.application(), 5)
                .withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class))
                .withPropertyValues(
                        "tidings.propagate=tenant:x-tenant-id, baggage",
                        "spring.jpa.properties.hibernate.tenant_identifier_resolver=" + Resolver.class.getName())
                .withUserConfiguration(Marina.class)
                .run(context -> {
                    var atFlush = new ConcurrentHashMap<String, String>();
                    var tidings = context.getBean(Tidings.class);
                    Mooring.afterInsert = ship -> atFlush.put(ship, String.valueOf(TENANT.get()));

                    tidings.inTransaction(tx -> {
                        for (int i = 0; i < 12; i++) arrive("t" + i / 3 % 2, i, tidings, tx);
                    });

                    await().until(() -> database.count("select count(*) from mooring") == 24);
                    assertThat(atFlush)
                            .hasSize(24)
                            .allSatisfy((ship, tenant) -> assertThat(ship).startsWith(tenant + "/"));
                    assertThat(database.count("select count(*) from mooring where tenant = split_part(ship, '/', 1)"))
                            .isEqualTo(24);
                });
    }

    private static void arrive(String tenant, int number, Tidings tidings, Transaction tx) {
        TENANT.set(tenant);
        try {
            tx.publish(ShipSighted.called(tenant + "/sighted" + number));
            var arrived = new ShipArrived(tenant + "/arrived" + number);
            tidings.events().append(tx, StreamId.of("marina", "1"), ExpectedVersion.any(), List.of(arrived));
        } finally {
            TENANT.remove();
        }
    }

    @Test
    void a_message_is_not_lost_in_a_transaction_of_an_interceptor() {
        var berths = Subscription.of("berths.queue")
                .formerly()
                .retry(Backoff.none())
                .on(ShipSighted.class, (message, tx) -> tx.publish(new LogWritten("berthed")));
        database.under(harbour.application(), 5)
                .withBean(RollingBack.class)
                .withBean(Subscription.class, () -> berths)
                .run(context -> {
                    harbour.publish(ShipSighted.called("Argo"));

                    await().until(() -> database.deadLetters() == 1);
                    assertThat(database.text("select detail from tidings.unhandled"))
                            .contains("Remove @Transactional");
                });
    }

    static class RollingBack implements MessageInterceptor {

        @Override
        @Transactional
        public void handling(Message<?> message, Next next) throws Exception {
            next.run();
            throw new IllegalStateException("rolls back what the handler has joined");
        }
    }

    @Test
    void an_invalid_name_fails_the_start_and_names_the_property() {
        harbour.application()
                .withPropertyValues("tidings.propagate=x-tenant-id")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContainingAll("tidings.propagate is invalid", "tenant:x-tenant-id"));
    }

    public static class Resolver implements CurrentTenantIdentifierResolver<String> {

        @Override
        public String resolveCurrentTenantIdentifier() {
            return requireNonNullElse(TENANT.get(), "nobody");
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return true;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @AutoConfigurationPackage(basePackageClasses = Mooring.class)
    static class Marina {

        @Bean
        MessageInterceptor tenants() {
            return new MessageInterceptor() {
                @Override
                public PublishOptions publishing(Record data, PublishOptions options) {
                    var tenant = TENANT.get();
                    return tenant == null ? options : options.extension("tenant", tenant);
                }

                @Override
                public void handling(Message<?> message, Next next) throws Exception {
                    TENANT.set(message.extensions().get("tenant"));
                    try {
                        next.run();
                    } finally {
                        TENANT.remove();
                    }
                }
            };
        }

        @Bean
        Subscription sightings(EntityManagerFactory factory) {
            EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
            return Subscription.of("marina.queue")
                    .formerly()
                    .concurrency(1)
                    .batched(10)
                    .on(
                            ShipSighted.class,
                            (message, tx) ->
                                    entities.persist(new Mooring(message.data().name())));
        }

        @Bean
        Projection arrivals(EntityManagerFactory factory) {
            EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
            return Projection.named("arrivals")
                    .on(
                            ShipArrived.class,
                            (event, tx) ->
                                    entities.persist(new Mooring(event.data().name())));
        }
    }
}
