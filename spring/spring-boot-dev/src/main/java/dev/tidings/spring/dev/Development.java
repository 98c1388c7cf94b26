package dev.tidings.spring.dev;

import dev.tidings.ConfigurationException;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.MapPropertySource;

/**
 * Gives Boot's {@code DataSourceProperties} a database if the application has none. That bean is created after Docker
 * Compose and Testcontainers have added theirs, and never by ahead-of-time processing. This class defines no bean, so
 * generated code does not refer to it.
 */
final class Development implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final Logger log = LoggerFactory.getLogger(Development.class);

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        boolean isTest = StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith("org.springframework.test.")));
        // A slice such as @DataJpaTest would look for H2.
        if (isTest && ConfiguredDatabase.propertyIn(context.getEnvironment()) == null)
            context.getEnvironment()
                    .getPropertySources()
                    .addLast(new MapPropertySource(
                            "tidingsDevelopment", Map.of("spring.test.database.replace", "none")));
        context.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                // Its package differs between the versions of Boot.
                if (name.matches("spring\\.datasource-org\\.springframework\\.boot\\..*\\.DataSourceProperties"))
                    provideDatabase(bean, context, isTest);
                return bean;
            }
        });
    }

    private static void provideDatabase(Object properties, ConfigurableApplicationContext context, boolean isTest) {
        var reason = ConfiguredDatabase.signIn(context, isTest);
        if (reason != null) {
            log.info("no database for development starts, because {}", reason);
            return;
        }
        var application = context.getEnvironment().getProperty("spring.application.name", "application");
        var login = isTest ? Servers.newDatabase() : Servers.keptDatabase(application, portOf(context));
        new BeanWrapperImpl(properties)
                .setPropertyValues(Map.of("url", login.url(), "username", login.user(), "password", login.password()));
        if (!isTest) context.addApplicationListener(new DevelopmentConsole(context));
        context.addApplicationListener(event -> {
            if (event instanceof ContextRefreshedEvent) refuseLateDatabase(context);
        });
    }

    private static int portOf(ConfigurableApplicationContext context) {
        var port = context.getEnvironment().getProperty(Servers.PORT, "0").strip();
        if (port.matches("\\d{1,5}") && Integer.parseInt(port) <= 65_535) return Integer.parseInt(port);
        throw new ConfigurationException(
                Servers.PORT + " is '" + port + "'. Set it to a port such as 5440, or to 0 for any free port.");
    }

    /** A servlet filter can need the DataSource before a {@code DynamicPropertyRegistrar} has run. */
    private static void refuseLateDatabase(ConfigurableApplicationContext context) {
        var property = ConfiguredDatabase.propertyIn(context.getEnvironment());
        if (property != null)
            throw new ConfigurationException(
                    property + " was set after the DataSource had been created with the database for"
                            + " development. Set it earlier, as @DynamicPropertySource and @ServiceConnection do.");
    }
}
