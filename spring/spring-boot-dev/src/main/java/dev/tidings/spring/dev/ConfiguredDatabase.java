package dev.tidings.spring.dev;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/** The signs that an application is meant to use a database of its own. Half a configuration is such a sign too. */
final class ConfiguredDatabase {

    /** Without dashes and dots, because variables of the environment have neither. */
    private static final Pattern ADDRESS_OR_LOGIN = Pattern.compile(
            "spring(datasource.*|flyway|liquibase|r2dbc)(url|uri|jndiname|servername|host|datasourceclassname|user|username|password)");

    private ConfiguredDatabase() {}

    /** Returns the first sign as a clause for the log, or null. */
    static @Nullable String signIn(ConfigurableApplicationContext context, boolean isTest) {
        var property = propertyIn(context.getEnvironment());
        if (property != null) return property + " is set";
        var bean = beanIn(context.getBeanFactory());
        if (bean != null) return "the application has the bean " + bean;
        return isTest ? null : Deployment.signIn(context);
    }

    static @Nullable String propertyIn(ConfigurableEnvironment environment) {
        for (var source : ConfigurationPropertySources.get(environment)) {
            if (!(source instanceof IterableConfigurationPropertySource names)) continue;
            for (var name : names)
                if (ADDRESS_OR_LOGIN
                        .matcher(name.toString().replaceAll("[.-]", ""))
                        .matches()) return name.toString();
        }
        // Some sources cannot list their keys.
        return environment.containsProperty("spring.datasource.url") ? "spring.datasource.url" : null;
    }

    private static @Nullable String beanIn(ConfigurableListableBeanFactory beans) {
        var loader = beans.getBeanClassLoader();
        return Stream.of(
                        DataSource.class.getName(),
                        "org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails",
                        "org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails")
                .filter(type -> ClassUtils.isPresent(type, loader))
                .flatMap(type -> Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                        beans, ClassUtils.resolveClassName(type, loader), true, false)))
                .filter(name -> !isFromBootsProperties(name, beans))
                .findFirst()
                .orElse(null);
    }

    private static boolean isFromBootsProperties(String bean, ConfigurableListableBeanFactory beans) {
        return beans.containsBeanDefinition(bean)
                && String.valueOf(beans.getBeanDefinition(bean).getResourceDescription())
                        .matches(".*org/springframework/boot/.*/DataSource(Auto)?Configuration.*");
    }
}
