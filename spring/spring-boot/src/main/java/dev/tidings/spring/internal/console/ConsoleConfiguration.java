package dev.tidings.spring.internal.console;

import dev.tidings.console.web.Probe;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import dev.tidings.spring.internal.transaction.DatabaseSelection;
import jakarta.servlet.ServletContext;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * The console inside the application. It adds no {@code SecurityFilterChain}: Boot's default one would then back off,
 * and leave the application open.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty(ConsoleConfiguration.ENABLED)
public class ConsoleConfiguration {

    static final String ENABLED = "tidings.console.enabled";

    private static final String CONSOLE = "dev.tidings.console.Console";

    @Bean
    static BeanFactoryPostProcessor tidingsConsoleRequirements() {
        return beans -> {
            if (!ClassUtils.isPresent(CONSOLE, beans.getBeanClassLoader()))
                throw new InvalidPropertyException(
                        ENABLED,
                        "is true, but the console is not on the class path",
                        "Add the dependency dev.tidings:tidings-console, or set the property to false.");
            if (!beans.containsBeanDefinition("tidingsConsoleServlet"))
                throw new InvalidPropertyException(
                        ENABLED,
                        "is true, but the application has no servlet container",
                        "Add spring-boot-starter-webmvc (Spring Boot 3.5: spring-boot-starter-web). Or set the property"
                                + " to false, and run the console on its own: tidings console.");
        };
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = CONSOLE)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class Served {

        @Bean
        ConsoleLifecycle tidingsConsole(
                TidingsProperties properties,
                ObjectProvider<Store> store,
                ObjectProvider<DatabaseSelection> database,
                ConfigurableApplicationContext context) {
            if (properties.console().allServices()) return new ConsoleLifecycle(AllServices.of(context));
            if (store.getIfAvailable() == null || database.getIfAvailable() == null)
                throw new InvalidPropertyException(
                        ENABLED,
                        "is true, but Tidings has no tables that the console could show",
                        "Give the application a DataSource and leave tidings.store.enabled on, or set the property to"
                                + " false.");
            return new ConsoleLifecycle(
                    OwnService.of(properties, database.getObject().dataSource(), context));
        }

        @Bean
        ConsoleAddress tidingsConsoleAddress(TidingsProperties properties, ServletContext servlets) {
            return new ConsoleAddress(
                    servlets.getContextPath() + properties.console().path());
        }

        @Bean
        FilterRegistrationBean<ProbeFilter> tidingsConsoleProbe(
                TidingsProperties properties, ObjectProvider<ConsoleLifecycle> lifecycles) {
            var registration = new FilterRegistrationBean<>(
                    new ProbeFilter(() -> lifecycles.getObject().isRunning()));
            registration.addUrlPatterns(properties.console().path() + "/" + Probe.PATH);
            registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
            return registration;
        }

        /** A servlet, not a filter: every filter of the application then runs first, whatever its order. */
        @Bean
        ServletRegistrationBean<ConsoleServlet> tidingsConsoleServlet(
                TidingsProperties properties, ObjectProvider<ConsoleLifecycle> lifecycles) {
            // Servlets are created before most other beans, and the DataSource must not be created so early.
            var lifecycle = SingletonSupplier.of(() -> lifecycles.getObject());
            var settings = properties.console();
            var servlet = new ConsoleServlet(settings, () -> lifecycle.obtain().console());
            return new ServletRegistrationBean<>(servlet, settings.path() + "/*");
        }
    }
}
