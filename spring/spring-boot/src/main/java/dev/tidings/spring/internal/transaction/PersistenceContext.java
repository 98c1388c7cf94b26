package dev.tidings.spring.internal.transaction;

import dev.tidings.spring.internal.properties.ClassPath;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.Synchronization;
import org.hibernate.Session;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The entities of one JPA transaction. Load this class only if the application has JPA. */
record PersistenceContext(EntityManager manager) {

    private static final boolean HAS_HIBERNATE = ClassPath.has("org.hibernate.Session");

    /** Returns null unless this manager has begun a JPA transaction on this thread. */
    static @Nullable PersistenceContext of(TransactionManager transactions) {
        return transactions instanceof ResourceTransactionManager resources
                        && TransactionSynchronizationManager.getResource(resources.getResourceFactory())
                                instanceof EntityManagerHolder holder
                ? new PersistenceContext(holder.getEntityManager())
                : null;
    }

    /** Returns whether Hibernate takes the connection only at the first statement, without a lazy data source. */
    static boolean connectsLate(TransactionManager transactions) {
        return transactions instanceof ResourceTransactionManager resources
                && resources.getResourceFactory() instanceof EntityManagerFactory factory
                && Boolean.parseBoolean(String.valueOf(
                        factory.getProperties().get("hibernate.connection.provider_disables_autocommit")));
    }

    /** Returns false if the commit still needs the entities, as for an optimistic lock, or if the provider cannot tell. */
    @SuppressWarnings("removal") // Hibernate 6 has no other way
    boolean clear() {
        try {
            if (!(HAS_HIBERNATE && manager.getDelegate() instanceof SessionImplementor session)
                    || session.getActionQueue().hasBeforeTransactionActions()) return false;
        } catch (LinkageError e) {
            return false; // another version of Hibernate
        }
        manager.clear();
        return true;
    }

    /** True if the provider cannot tell. */
    boolean holdsEntities() {
        return !(HAS_HIBERNATE && manager.getDelegate() instanceof Session session)
                || session.getStatistics().getEntityCount() > 0;
    }

    /** Returns false also if listeners or a cache would hear of the undone changes after the commit. */
    @SuppressWarnings("removal") // Hibernate 6 has no other way
    boolean clearAfterRollback() {
        return clear()
                && !((SessionImplementor) manager.getDelegate())
                        .getActionQueue()
                        .hasAfterTransactionActions();
    }

    /** Lets Hibernate take tracked connections. Those of a lazy data source are tracked anyway. */
    static void trackConnectionsOf(Object bean) {
        if (!(bean instanceof LocalContainerEntityManagerFactoryBean factory)) return;
        var pool = factory.getDataSource();
        if (factory.getJpaVendorAdapter() instanceof HibernateJpaVendorAdapter
                && pool != null
                && PoolOfHandlers.unwrap(pool, LazyConnectionDataSourceProxy.class) == null
                && factory.getJpaPropertyMap().keySet().stream().noneMatch(key -> key.matches("(?i).*datasource")))
            factory.getJpaPropertyMap().put("hibernate.connection.datasource", new PoolOfHandlers(pool, false));
    }

    /** True if the provider cannot tell. */
    boolean isDirty() {
        return !(HAS_HIBERNATE && manager.getDelegate() instanceof Session session) || session.isDirty();
    }

    /** Runs an action between the flush of the commit and the commit itself. Returns false if the provider cannot. */
    boolean afterLastFlush(Runnable action) {
        return HAS_HIBERNATE && new AfterFlush(action).registerIn(manager);
    }

    private record AfterFlush(Runnable action) implements Synchronization {

        boolean registerIn(EntityManager manager) {
            if (!(manager.getDelegate() instanceof Session session)) return false;
            session.getTransaction().registerSynchronization(this);
            return true;
        }

        @Override
        public void beforeCompletion() {
            action.run();
        }

        @Override
        public void afterCompletion(int status) {}
    }
}
