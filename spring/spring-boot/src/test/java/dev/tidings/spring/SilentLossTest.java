package dev.tidings.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Tidings;
import dev.tidings.postgres.PostgresStore;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** An application that would run without a guarantee fails instead. */
class SilentLossTest {

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void a_database_that_is_configured_after_tidings_fails_the_start() {
        assertRefused(harbour.application().withConfiguration(AutoConfigurations.of(LateDatabase.class)));
    }

    @Test
    void a_data_source_without_a_transaction_manager_fails_the_start() {
        assertRefused(harbour.application().withBean(DataSource.class, DriverManagerDataSource::new));
    }

    @Test
    void a_data_source_without_the_module_for_postgresql_fails_the_start() {
        assertRefused(harbour.application()
                .withUserConfiguration(LateDatabase.class)
                .withClassLoader(new FilteredClassLoader(PostgresStore.class)));
    }

    @Test
    void a_stopped_context_does_not_pretend_to_consume_again() {
        harbour.application().run(context -> {
            context.stop();

            assertThatThrownBy(context::start).rootCause().hasMessageContaining("cannot consume again");
        });
    }

    @Test
    void a_method_that_the_declared_type_of_its_bean_hides_fails_the_start() {
        harbour.application()
                .withUserConfiguration(HiddenMethod.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContainingAll("'lookout'", "Lookout", "return type"));
    }

    private static void assertRefused(ApplicationContextRunner application) {
        application.run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll("tidings.store.enabled", "has a DataSource"));
        application
                .withPropertyValues("tidings.store.enabled=false")
                .run(context -> assertThat(context).hasNotFailed());
    }

    /** The first bean makes Spring create Tidings before the class of the second one is known. */
    static class HiddenMethod {

        @Bean
        Sender sender(Tidings tidings) {
            return new Sender(tidings);
        }

        @Bean
        @DependsOn("sender")
        Watch lookout() {
            return new Lookout();
        }
    }

    record Sender(Tidings tidings) {}

    interface Watch {}

    static class Lookout implements Watch {

        @Subscribe(queue = "lookout.queue")
        void on(Fleet.ShipSighted sighted) {}
    }

    /** Spring Boot 3 has this order, because its auto-configurations have other names. */
    @AutoConfiguration(after = TidingsAutoConfiguration.class)
    static class LateDatabase {

        @Bean
        DataSource dataSource() {
            return new DriverManagerDataSource();
        }

        @Bean
        JdbcTransactionManager transactionManager(DataSource dataSource) {
            return new JdbcTransactionManager(dataSource);
        }
    }
}
