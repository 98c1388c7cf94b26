package dev.tidings.spring.internal.transaction;

import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import java.util.Arrays;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;

/**
 * The database that Tidings uses: the one in a property, else the marked one, else the only or primary one. By default
 * the transaction manager is the one for that DataSource.
 */
public final class DatabaseSelection {

    private static final String DATA_SOURCE = "tidings.data-source";
    private static final String TRANSACTION_MANAGER = "tidings.transaction-manager";

    private final @Nullable String named;
    private final @Nullable String managerNamed;
    private final ListableBeanFactory beans;
    private final ObjectProvider<DataSource> marked;
    private final ObjectProvider<PlatformTransactionManager> markedManager;

    DatabaseSelection(
            TidingsProperties properties,
            ListableBeanFactory beans,
            ObjectProvider<DataSource> marked,
            ObjectProvider<PlatformTransactionManager> markedManager) {
        this.named = properties.dataSource();
        this.managerNamed = properties.transactionManager();
        this.beans = beans;
        this.marked = marked;
        this.markedManager = markedManager;
    }

    /** @throws InvalidPropertyException if no DataSource is chosen and none is primary */
    public DataSource dataSource() {
        if (named != null) return beanNamed(named, DATA_SOURCE, DataSource.class);
        var chosen = marked.getIfUnique();
        if (chosen == null) chosen = beans.getBeanProvider(DataSource.class).getIfUnique();
        if (chosen != null) return chosen;
        throw open(DATA_SOURCE, DataSource.class, "the DataSource that Tidings uses", "TidingsDataSource");
    }

    /** @throws InvalidPropertyException if there is no clear choice, or if the manager belongs to another DataSource */
    public PlatformTransactionManager transactionManager() {
        var dataSource = dataSource();
        var manager = chosenManager(dataSource);
        var its = dataSourceOf(manager);
        if (its == null || its.equals(dataSource)) return manager;
        throw new InvalidPropertyException(
                TRANSACTION_MANAGER,
                "selects a " + manager.getClass().getSimpleName() + " that belongs to another DataSource than"
                        + " the tables of Tidings",
                "Set it to the manager of that DataSource, or mark that manager with @TidingsTransactionManager. Or"
                        + " select another DataSource with " + DATA_SOURCE + ".");
    }

    private PlatformTransactionManager chosenManager(DataSource dataSource) {
        if (managerNamed != null) return beanNamed(managerNamed, TRANSACTION_MANAGER, PlatformTransactionManager.class);
        var chosen = markedManager.getIfUnique();
        if (chosen != null) return chosen;
        var any = beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique();
        if (any != null && dataSource.equals(dataSourceOf(any))) return any;
        var fitting = beans.getBeanProvider(PlatformTransactionManager.class).stream()
                .filter(manager -> dataSource.equals(dataSourceOf(manager)))
                .toList();
        if (fitting.size() == 1) return fitting.getFirst();
        if (any != null) return any;
        throw open(
                TRANSACTION_MANAGER,
                PlatformTransactionManager.class,
                "the transaction manager that handlers use",
                "TidingsTransactionManager");
    }

    /** Returns null if the manager does not reveal its DataSource. */
    private static @Nullable DataSource dataSourceOf(PlatformTransactionManager manager) {
        if (manager instanceof ResourceTransactionManager resources
                && resources.getResourceFactory() instanceof DataSource dataSource) return dataSource;
        var properties = PropertyAccessorFactory.forBeanPropertyAccess(manager); // JPA's manager has it too
        return properties.isReadableProperty("dataSource")
                        && properties.getPropertyValue("dataSource") instanceof DataSource dataSource
                ? dataSource
                : null;
    }

    private <T> T beanNamed(String name, String property, Class<T> type) {
        try {
            return beans.getBean(name, type);
        } catch (NoSuchBeanDefinitionException e) {
            throw new InvalidPropertyException(
                    property, "is '" + name + "', which does not exist", "Set it to one of " + namesOf(type) + ".");
        }
    }

    private InvalidPropertyException open(String property, Class<?> type, String meaning, String annotation) {
        return new InvalidPropertyException(
                property,
                "is not set, and none of " + namesOf(type) + " is primary",
                "Set it to the name of " + meaning + ", or mark that bean with @" + annotation + ".");
    }

    private List<String> namesOf(Class<?> type) {
        return Arrays.asList(beans.getBeanNamesForType(type));
    }
}
