package dev.tidings.spring.internal.transaction;

import dev.tidings.spi.Transactions;
import dev.tidings.spring.TidingsDataSource;
import dev.tidings.spring.TidingsTransactionManager;
import dev.tidings.spring.internal.properties.TidingsProperties;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;

/** Transactions of the application's database for handlers, if there is a database. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(DataSourceUtils.class)
public class SpringTransactionsConfiguration {

    /** Makes no choice yet, because an application with its own store and transactions needs none. */
    @Bean
    @ConditionalOnBean({DataSource.class, PlatformTransactionManager.class})
    DatabaseSelection tidingsDatabase(
            TidingsProperties properties,
            ListableBeanFactory beans,
            @TidingsDataSource ObjectProvider<DataSource> marked,
            @TidingsTransactionManager ObjectProvider<PlatformTransactionManager> markedManager) {
        return new DatabaseSelection(properties, beans, marked, markedManager);
    }

    @Bean
    @ConditionalOnBean({DataSource.class, PlatformTransactionManager.class})
    @ConditionalOnMissingBean
    Transactions tidingsTransactions(DatabaseSelection database) {
        return new SpringTransactions(database.transactionManager(), database.dataSource());
    }

    /** Runs late, so that the application's beans find the pool itself behind a lazy data source. */
    @Bean
    @ConditionalOnBean({DataSource.class, PlatformTransactionManager.class})
    SmartInitializingSingleton tidingsPoolOfHandlers(
            DatabaseSelection database, ObjectProvider<Transactions> transactions) {
        return () -> {
            if (transactions.getIfUnique() instanceof SpringTransactions)
                PoolOfHandlers.putBehind(database.dataSource());
        };
    }
}
