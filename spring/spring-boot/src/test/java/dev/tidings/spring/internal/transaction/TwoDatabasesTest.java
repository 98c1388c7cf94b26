package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Publisher;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.TidingsDataSource;
import dev.tidings.spring.TidingsTransactionManager;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.store.FlywayMigration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An application with two pools without auto-commit, none of them primary. Tidings uses one. */
@Tag("faults")
class TwoDatabasesTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void without_a_choice_the_error_names_both_remedies() {
        application()
                .run(context -> assertThat(context.getStartupFailure())
                        .rootCause()
                        .isInstanceOf(InvalidPropertyException.class)
                        .hasMessageContainingAll("tidings.data-source", "[harbour, registry]", "@TidingsDataSource"));
    }

    @Test
    void an_unknown_data_source_name_lists_the_valid_ones() {
        application()
                .withPropertyValues("tidings.data-source=harbor")
                .run(context -> assertThat(context.getStartupFailure())
                        .rootCause()
                        .hasMessageContainingAll("tidings.data-source is 'harbor'", "[harbour, registry]"));
    }

    @Test
    void a_manager_of_the_other_data_source_fails_startup() {
        application()
                .withPropertyValues("tidings.data-source=harbour", "tidings.transaction-manager=registryTransactions")
                .run(context -> assertThat(context.getStartupFailure())
                        .rootCause()
                        .hasMessageContainingAll("tidings.transaction-manager", "another DataSource"));
    }

    @Test
    void a_property_selects_data_source_and_manager() {
        application().withPropertyValues("tidings.data-source=harbour").run(this::publishesInTheHarbourOnly);
    }

    @Test
    void annotations_select_data_source_and_manager() {
        harbour.application()
                .withConfiguration(AutoConfigurations.of(TransactionAutoConfiguration.class))
                .withUserConfiguration(Marked.class, Berthing.class)
                .run(this::publishesInTheHarbourOnly);
    }

    @Test
    void own_store_and_transactions_beans_need_no_choice() {
        application().withUserConfiguration(OwnParts.class).run(context -> {
            assertThat(context).hasNotFailed();
            harbour.publish(ShipSighted.called("Argo"));

            await().until(() -> database.berths().equals(List.of("Argo")));
            await().until(() -> harbour.entries().equals(List.of("berthed Argo")));
            // No configuration says which DataSource these transactions belong to.
            assertThatThrownBy(() -> publishIn(context, "harbourTransactions", "unknown"))
                    .isInstanceOf(InvalidPropertyException.class)
                    .hasMessageContaining("tidings.data-source");
        });
    }

    /**
     * The service's change commits even if the handler's transaction, which is not a Spring transaction, rolls back.
     */
    @Test
    void a_services_transaction_in_a_handler_publishes_independently() {
        application()
                .withUserConfiguration(OwnParts.class)
                .withBean(Calling.class)
                .withPropertyValues(
                        "tidings.data-source=harbour", "tidings.subscriptions.\"calling.queue\".retry.attempts=1")
                .run(context -> {
                    harbour.publish(ShipSighted.called("Argo"));

                    await().until(() -> database.deadLetters() == 1);
                    await().until(() -> harbour.entries().contains("by the service"));
                    assertThat(harbour.entries()).doesNotContain("by the handler", "by a foreign service");
                    assertThat(context.getBean(Calling.class).refused).isTrue();
                    database.run("delete from tidings.unhandled");
                });
    }

    @Test
    void springs_flyway_url_migrates_only_the_primary_data_source() {
        database.run("drop schema if exists tidings cascade");
        database.run("drop database if exists registry");
        database.run("create database registry");
        harbour.application()
                .withConfiguration(AutoConfigurations.of(TransactionAutoConfiguration.class))
                .withUserConfiguration(RegistryFirst.class)
                .withPropertyValues("tidings.data-source=harbour", "spring.flyway.url=" + registryUrl())
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    assertThat(JdbcClient.create(context.getBean("registry", DataSource.class))
                                    .sql("select count(*) from pg_namespace where nspname = 'tidings'")
                                    .query(Integer.class)
                                    .single())
                            .isZero();
                });
    }

    /** Its change commits with the outer transaction, even if the one in between rolls back. */
    @Test
    void work_publishes_with_the_transaction_it_joins() {
        application().withPropertyValues("tidings.data-source=harbour").run(context -> {
            var own = template(context, "harbourTransactions");
            var foreign = template(context, "registryTransactions");
            own.executeWithoutResult(outer -> foreign.executeWithoutResult(inner -> {
                context.getBean(Tidings.class).inTransaction(tx -> tx.publish(new LogWritten("joined")));
                assertForeign(() -> publish(context, "never"));
                inner.setRollbackOnly();
            }));

            await().until(() -> harbour.entries().equals(List.of("joined")));
        });
    }

    private static String registryUrl() {
        return database.url().replaceFirst("[^/]*$", "registry");
    }

    private void publishesInTheHarbourOnly(ApplicationContext context) {
        refusesForeignTransactions(context);

        publishIn(context, "harbourTransactions", "published");
        await().until(() -> harbour.entries().equals(List.of("published")));
        harbour.publish(ShipSighted.called("Argo"));
        await().until(() -> harbour.entries().equals(List.of("published", "berthed Argo")));
        assertThat(database.berths()).containsExactly("Argo");
    }

    /** H37. In each case the event would be lost, or stored in another transaction than its change. */
    private static void refusesForeignTransactions(ApplicationContext context) {
        var own = template(context, "harbourTransactions");
        var foreign = template(context, "registryTransactions");
        assertForeign(() -> publishIn(context, "registryTransactions", "never"));
        assertForeign(() -> foreign.executeWithoutResult(status -> {
            read(context.getBean("harbour", DataSource.class)); // Spring binds a connection outside a transaction
            publish(context, "never");
        }));
        own.executeWithoutResult(
                outer -> assertForeign(() -> foreign.executeWithoutResult(inner -> publish(context, "never"))));
        assertThat(database.count("select count(*) from tidings.outbox")).isZero();
        // The background tasks of Tidings have short transactions.
        await().until(() ->
                database.count("select count(*) from pg_stat_activity where state like 'idle in transaction%'") == 0);
    }

    private static void assertForeign(Runnable publish) {
        assertThatThrownBy(publish::run)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("belongs to another DataSource");
    }

    private static void read(DataSource dataSource) {
        assertThat(JdbcClient.create(dataSource)
                        .sql("select count(*) from berth")
                        .query(Integer.class)
                        .single())
                .isZero();
    }

    private static void publishIn(ApplicationContext context, String manager, String entry) {
        template(context, manager).executeWithoutResult(status -> publish(context, entry));
    }

    private static void publish(ApplicationContext context, String entry) {
        context.getBean(Publisher.class).publish(new LogWritten(entry));
    }

    private static TransactionTemplate template(ApplicationContext context, String manager) {
        return new TransactionTemplate(context.getBean(manager, PlatformTransactionManager.class));
    }

    private ApplicationContextRunner application() {
        return harbour.application()
                .withConfiguration(AutoConfigurations.of(TransactionAutoConfiguration.class))
                .withUserConfiguration(Unmarked.class, Berthing.class);
    }

    private static DataSource pool() {
        var pool = database.pool(6);
        pool.setAutoCommit(false);
        return pool;
    }

    @Configuration(proxyBeanMethods = false)
    static class Unmarked {

        @Bean(destroyMethod = "close")
        DataSource harbour() {
            return pool();
        }

        @Bean(destroyMethod = "close")
        DataSource registry() {
            return pool();
        }

        @Bean
        PlatformTransactionManager harbourTransactions(ApplicationContext context) {
            return new JdbcTransactionManager(context.getBean("harbour", DataSource.class));
        }

        @Bean
        PlatformTransactionManager registryTransactions(ApplicationContext context) {
            return new JdbcTransactionManager(context.getBean("registry", DataSource.class));
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Marked {

        @Bean(destroyMethod = "close")
        @TidingsDataSource
        DataSource harbour() {
            return pool();
        }

        @Bean(destroyMethod = "close")
        DataSource registry() {
            return pool();
        }

        @Bean
        @TidingsTransactionManager
        PlatformTransactionManager harbourTransactions(ApplicationContext context) {
            return new JdbcTransactionManager(context.getBean("harbour", DataSource.class));
        }

        @Bean
        PlatformTransactionManager registryTransactions(ApplicationContext context) {
            return new JdbcTransactionManager(context.getBean("registry", DataSource.class));
        }
    }

    /** The application's Flyway migrates the primary DataSource. */
    @Configuration(proxyBeanMethods = false)
    static class RegistryFirst {

        @Bean(destroyMethod = "close")
        DataSource harbour() {
            return pool();
        }

        @Bean(destroyMethod = "close")
        @Primary
        DataSource registry() {
            var pool = database.pool(2);
            pool.setJdbcUrl(registryUrl());
            return pool;
        }

        @Bean
        PlatformTransactionManager harbourTransactions(ApplicationContext context) {
            return new JdbcTransactionManager(context.getBean("harbour", DataSource.class));
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class OwnParts {

        @Bean
        Store store(ApplicationContext context) {
            var dataSource = context.getBean("harbour", DataSource.class);
            new FlywayMigration().migrate(dataSource, PostgresStore.DEFAULT_SCHEMA);
            return PostgresStore.of(dataSource);
        }

        @Bean
        Transactions transactions(Store store) {
            return store.parts().transactions();
        }
    }

    static class Berthing {

        @Subscribe(queue = "berth.queue")
        void on(ShipSighted sighted, Transaction tx) throws Exception {
            try (var statement = tx.connection().prepareStatement("insert into berth values (?)")) {
                statement.setString(1, sighted.name());
                statement.executeUpdate();
            }
            tx.publish(new LogWritten("berthed " + sighted.name()));
        }
    }

    /** A handler that calls services with their own transactions, then fails. */
    static class Calling {

        private final ApplicationContext context;
        private volatile boolean refused;

        Calling(ApplicationContext context) {
            this.context = context;
        }

        @Subscribe(queue = "calling.queue")
        void on(ShipSighted sighted, Transaction tx) {
            publish(context, "by the handler");
            publishIn(context, "harbourTransactions", "by the service");
            assertForeign(() -> publishIn(context, "registryTransactions", "by a foreign service"));
            refused = true;
            throw new IllegalStateException("the handler's own transaction rolls back");
        }
    }
}
