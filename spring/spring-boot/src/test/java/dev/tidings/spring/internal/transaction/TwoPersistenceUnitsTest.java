package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Harbour;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Two persistence units on two pools. Tidings uses the pool {@code harbour}. */
class TwoPersistenceUnitsTest {

    private static final PublishOptions IN_ORDER = PublishOptions.none().subject("vessel");

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @BeforeEach
    void makeVessels() {
        database.run("drop table if exists vessel");
        database.run("create table vessel (id text primary key, name varchar(20) not null)");
        database.run("insert into vessel values ('1', 'Argo'), ('2', 'Vasa')");
    }

    @Test
    void only_the_unit_in_tidings_database_publishes() {
        application().run(context -> {
            assertThatThrownBy(() -> in(context, "registryTransactions", () -> rename(context, "registryUnit")))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("belongs to another DataSource");
            assertThat(names()).isEqualTo("Argo,Vasa");

            in(context, "harbourTransactions", () -> rename(context, "harbourUnit"));
            await().until(() -> harbour.entries().equals(List.of("renamed")));
            assertThat(names()).isEqualTo("Fram,Vasa");
        });
    }

    @Test
    void an_uninvolved_persistence_unit_does_not_prevent_publishing() {
        application().run(context -> {
            in(context, "harbourTransactions", () -> {
                assertThat(vessel(context, "registryUnit").name()).isEqualTo("Argo");
                rename(context, "harbourUnit");
            });
            in(context, "plainTransactions", () -> {
                assertThat(vessel(context, "registryUnit").name()).isEqualTo("Fram");
                assertThat(vessel(context, "harbourUnit").name()).isEqualTo("Fram");
                context.getBean(Publisher.class).publish(new LogWritten("read"), IN_ORDER);
            });

            await().until(() -> harbour.entries().equals(List.of("renamed", "read")));
        });
    }

    private static void in(ApplicationContext context, String manager, Runnable work) {
        new TransactionTemplate(context.getBean(manager, PlatformTransactionManager.class))
                .executeWithoutResult(status -> work.run());
    }

    private static void rename(ApplicationContext context, String unit) {
        vessel(context, unit).rename("Fram");
        context.getBean(Publisher.class).publish(new LogWritten("renamed"), IN_ORDER);
    }

    private static Vessel vessel(ApplicationContext context, String unit) {
        EntityManager shared =
                SharedEntityManagerCreator.createSharedEntityManager(context.getBean(unit, EntityManagerFactory.class));
        return shared.find(Vessel.class, "1");
    }

    private static String names() {
        return database.text("select string_agg(name, ',' order by id) from vessel");
    }

    private ApplicationContextRunner application() {
        return harbour.application()
                .withConfiguration(AutoConfigurations.of(TransactionAutoConfiguration.class))
                .withUserConfiguration(Units.class)
                .withPropertyValues("tidings.data-source=harbour", "tidings.transaction-manager=harbourTransactions");
    }

    @Configuration(proxyBeanMethods = false)
    static class Units {

        @Bean(destroyMethod = "close")
        DataSource harbour() {
            return database.pool(6);
        }

        @Bean(destroyMethod = "close")
        DataSource registry() {
            return database.pool(3);
        }

        @Bean
        LocalContainerEntityManagerFactoryBean harbourUnit(@Qualifier("harbour") DataSource dataSource) {
            return JpaTransactionsContractTest.unit(dataSource);
        }

        @Bean
        LocalContainerEntityManagerFactoryBean registryUnit(@Qualifier("registry") DataSource dataSource) {
            return JpaTransactionsContractTest.unit(dataSource);
        }

        @Bean
        PlatformTransactionManager harbourTransactions(@Qualifier("harbourUnit") EntityManagerFactory unit) {
            return new JpaTransactionManager(unit);
        }

        @Bean
        PlatformTransactionManager registryTransactions(@Qualifier("registryUnit") EntityManagerFactory unit) {
            return new JpaTransactionManager(unit);
        }

        /** A JDBC transaction manager on the pool of {@code harbourUnit}. */
        @Bean
        PlatformTransactionManager plainTransactions(@Qualifier("harbour") DataSource dataSource) {
            return new JdbcTransactionManager(dataSource);
        }
    }
}
