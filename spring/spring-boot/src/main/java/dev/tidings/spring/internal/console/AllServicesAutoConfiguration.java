package dev.tidings.spring.internal.console;

import dev.tidings.spring.internal.properties.TidingsProperties;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Import;

/** The console of all services. It also serves an application that has no broker and no tables of its own. */
@AutoConfiguration(afterName = "dev.tidings.spring.TidingsAutoConfiguration")
@ConditionalOnProperty(name = AllServices.PROPERTY, havingValue = "true")
@EnableConfigurationProperties(TidingsProperties.class)
@Import(ConsoleConfiguration.class)
public final class AllServicesAutoConfiguration {}
