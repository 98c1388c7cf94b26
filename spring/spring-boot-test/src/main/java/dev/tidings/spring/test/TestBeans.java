package dev.tidings.spring.test;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.tidings.ConfigurationException;
import dev.tidings.Tidings;
import dev.tidings.eventstore.Projection;
import dev.tidings.spi.Broker;
import dev.tidings.spi.MessageContracts;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.spring.TidingsDataSource;
import dev.tidings.spring.internal.bridge.BrokerSinks;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Replaces the starter's beans by those of a test. It runs after all auto-configurations, so the starter's conditions
 * decide as in production, and no order of Spring Boot's classes matters here.
 */
final class TestBeans implements BeanDefinitionRegistryPostProcessor {

    private static final String TIDINGS = "tidings";
    private static final String STORE = "tidingsStore";
    private static final String CONSOLE_REQUIREMENTS = "tidingsConsoleRequirements";

    private final Encodings encodings = new Encodings();
    private final RunningWork work = new RunningWork();
    private final Loops loops = new Loops();

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        var beans = (DefaultListableBeanFactory) registry;
        requireStarters(beans);
        if (namesOf(beans, InMemoryBroker.class).isEmpty())
            define(beans, "tidingsInMemoryBroker", InMemoryBroker.class, InMemoryBroker::create);
        var brokers = namesOf(beans, Broker.class);
        brokers.forEach(beans::removeBeanDefinition);
        define(
                beans,
                brokers.getFirst(),
                RecordingBroker.class,
                () -> new RecordingBroker(beans.getBean(InMemoryBroker.class), encodings));
        namesOf(beans, BrokerSinks.class).forEach(beans::removeBeanDefinition);
        define(beans, "tidingsBrokerSinks", BrokerSinks.class, () -> type -> event -> completedFuture(null));
        if (beans.containsBeanDefinition(STORE)) replaceStore(beans);
        // A slice has no servlet container, and must start with the application's properties.
        if (beans.containsBeanDefinition(CONSOLE_REQUIREMENTS)) beans.removeBeanDefinition(CONSOLE_REQUIREMENTS);
        if (namesOf(beans, Transactions.class).isEmpty())
            define(beans, "tidingsTransactions", Transactions.class, Transactions::none);
        define(beans, "tidingsLoops", Loops.class, () -> loops);
        define(beans, "tidingsTestMessages", TestMessages.class, () -> messages(beans));
        beans.addBeanPostProcessor(new Observing());
    }

    private static void requireStarters(DefaultListableBeanFactory beans) {
        if (namesOf(beans, Tidings.class).isEmpty())
            throw new ConfigurationException(
                    "@AutoConfigureTidings finds no Tidings in this context. Remove"
                            + " tidings.enabled=false and any exclusion of TidingsAutoConfiguration, or remove the annotation.");
        for (var name : namesOf(beans, Tidings.class))
            if (!name.equals(TIDINGS) || !isOfStarter(beans, name)) throw own("Tidings", name);
        for (var name : namesOf(beans, Store.class))
            if (!name.equals(STORE) || !isOfStarter(beans, name)) throw own("Store", name);
    }

    private static boolean isOfStarter(DefaultListableBeanFactory beans, String name) {
        var factory = beans.containsBeanDefinition(name)
                ? beans.getBeanDefinition(name).getFactoryBeanName()
                : null;
        return factory != null && factory.startsWith(TidingsAutoConfiguration.class.getPackageName() + ".");
    }

    private static ConfigurationException own(String type, String bean) {
        return new ConfigurationException("The application defines its own " + type + ", the bean '" + bean
                + "'. @AutoConfigureTidings cannot keep it apart from real data and from other tests. Leave the bean"
                + " out of this test, for example with @Profile(\"!test\").");
    }

    /** The bean keeps its name, by which the starter orders it after the application's migrations. */
    private static void replaceStore(DefaultListableBeanFactory beans) {
        var environment = beans.getBean(ConfigurableEnvironment.class);
        var schema = TestSchema.newName();
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource("tidingsTest", Map.of("tidings.store.schema", schema)));
        beans.removeBeanDefinition(STORE);
        define(
                beans,
                STORE,
                FrozenStore.class,
                () -> new FrozenStore(TestSchema.create(dataSource(beans, environment), schema)));
    }

    /** Chooses as the starter does, which reports an unclear choice before this runs or right after. */
    private static DataSource dataSource(DefaultListableBeanFactory beans, ConfigurableEnvironment environment) {
        var named = environment.getProperty("tidings.data-source");
        if (named != null) return beans.getBean(named, DataSource.class);
        var marked = namesOf(beans, DataSource.class).stream()
                .filter(name -> beans.findAnnotationOnBean(name, TidingsDataSource.class) != null)
                .toList();
        return marked.size() == 1
                ? beans.getBean(marked.getFirst(), DataSource.class)
                : beans.getBean(DataSource.class);
    }

    private TestMessages messages(DefaultListableBeanFactory beans) {
        var tidings = beans.getBean(Tidings.class);
        var broker = beans.getBean(RecordingBroker.class);
        var store = beans.getBeanProvider(FrozenStore.class).getIfAvailable();
        var projections = beans.getBeansOfType(Projection.class).values().stream()
                .map(Projection::name)
                .toList();
        var tables =
                store == null ? null : new TestTables(store.schema(), projections, beans.getBean(Transactions.class));
        return new TestMessages(
                tidings, broker, tables, new Settling(tidings, broker, tables, work, loops), encodings.eventClasses());
    }

    private static List<String> namesOf(DefaultListableBeanFactory beans, Class<?> type) {
        return List.of(beans.getBeanNamesForType(type, true, false));
    }

    private static <T> void define(DefaultListableBeanFactory beans, String name, Class<T> type, Supplier<T> bean) {
        beans.registerBeanDefinition(name, new RootBeanDefinition(type, bean));
    }

    private final class Observing implements BeanPostProcessor {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (bean instanceof MessageFormat format) return encodings.of(format);
            if (bean instanceof MessageContracts contracts) return Encodings.unobserved(contracts);
            return bean instanceof Transactions transactions ? work.of(transactions) : bean;
        }
    }
}
