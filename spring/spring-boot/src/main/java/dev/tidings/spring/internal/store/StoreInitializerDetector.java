package dev.tidings.spring.internal.store;

import java.util.Set;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.sql.init.dependency.DatabaseInitializerDetector;
import org.springframework.core.Ordered;

/**
 * Startup order: the store comes before persistence units and other users of the database. So an unusable database is
 * reported in its own words, not as Hibernate's missing dialect. The application's migrations and scripts run before
 * the store, because they may create its schema or tables.
 */
final class StoreInitializerDetector implements DatabaseInitializerDetector {

    private static final String STORE = "tidingsStore";

    @Override
    public Set<String> detect(ConfigurableListableBeanFactory beans) {
        return beans.containsBeanDefinition(STORE) ? Set.of(STORE) : Set.of();
    }

    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }
}
