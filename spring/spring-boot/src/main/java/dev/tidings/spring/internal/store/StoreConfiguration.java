package dev.tidings.spring.internal.store;

import dev.tidings.ConfigurationException;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import dev.tidings.spring.internal.queues.AbandonedQueues;
import dev.tidings.spring.internal.transaction.DatabaseSelection;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;

/** Outbox and inbox in the application's database, unless the application defines its own store or disables it. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({PostgresStore.class, DataSourceUtils.class})
@ConditionalOnBooleanProperty(name = "tidings.store.enabled", matchIfMissing = true)
public class StoreConfiguration {

    /** Prepares the tables before it returns the store, because any bean with the store may publish. */
    @Bean
    @ConditionalOnBean({DataSource.class, PlatformTransactionManager.class})
    @ConditionalOnMissingBean
    Store tidingsStore(
            DatabaseSelection database,
            TidingsProperties properties,
            ObjectProvider<StoreMigration> migration,
            BeanFactory beans) {
        var dataSource = database.dataSource();
        var schema = properties.store().schema();
        var direct = properties.store().listenUrl();
        var tables = new StoreTables(
                dataSource,
                schema,
                migration.getIfAvailable(),
                properties.store().migrate());
        return tables.open(
                connections -> {
                    var store = store(connections, schema);
                    if (properties.store().freezePartitions()) store = store.withFrozenPartitions();
                    return direct == null
                            ? store
                            : store.listeningOn(OtherConnections.of(dataSource, direct, null, null));
                },
                () -> {
                    AbandonedQueues.refuse(dataSource, properties, beans);
                    OpenPublications.warnOf(dataSource, beans);
                });
    }

    private static PostgresStore store(DataSource dataSource, String schema) {
        try {
            return PostgresStore.of(dataSource, schema);
        } catch (ConfigurationException e) {
            throw new InvalidPropertyException(
                    "tidings.store.schema",
                    "is '" + schema + "'",
                    "Set it to up to 63 lower-case letters, digits and underscores, not beginning with a digit.");
        }
    }

    /** See {@link StoreInitializerDetector}. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(DatabaseInitializationDependencyConfigurer.class)
    @Import(DatabaseInitializationDependencyConfigurer.class)
    static class BeforeOthers {}

    /** Keeps the application's Flyway out of the schema of Tidings. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(FlywayConfigurationCustomizer.class)
    static class BesideFlyway {

        @Bean
        FlywayConfigurationCustomizer tidingsKeepsItsSchema(TidingsProperties properties) {
            return new OwnSchema(properties.store().schema())::keepOut;
        }
    }

    /** Migration with Flyway, if it is on the class path. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Flyway.class)
    @ConditionalOnBooleanProperty(name = "tidings.store.migrate", matchIfMissing = true)
    static class Migrating {

        /**
         * Uses {@code spring.flyway.*} only for the only or primary DataSource, because the application's Flyway
         * migrates that one.
         */
        @Bean
        StoreMigration tidingsStoreMigration(Environment environment, ObjectProvider<DataSource> dataSources) {
            var url = environment.getProperty("spring.flyway.url");
            var user = environment.getProperty("spring.flyway.user");
            var password = environment.getProperty("spring.flyway.password");
            var initSql = InitSql.of(environment);
            boolean usesPool = url == null && user == null;
            if (usesPool && initSql.script().isBlank()) return new FlywayMigration();
            return (dataSource, schema) -> {
                boolean isMigratedByApplication = dataSource.equals(dataSources.getIfUnique());
                if (isMigratedByApplication)
                    initSql.around(
                            usesPool ? dataSource : OtherConnections.of(dataSource, url, user, password),
                            schema,
                            session -> new FlywayMigration(url != null).migrate(session, schema));
                else new FlywayMigration().migrate(dataSource, schema);
            };
        }
    }

    /** Migration without a tool. With Liquibase, the application's changelog creates the tables. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingClass({"org.flywaydb.core.Flyway", "liquibase.Liquibase"})
    @ConditionalOnBooleanProperty(name = "tidings.store.migrate", matchIfMissing = true)
    static class MigratingAlone {

        @Bean
        StoreMigration tidingsStoreMigration() {
            return new BuiltInMigration();
        }
    }
}
