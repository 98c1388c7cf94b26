package dev.tidings.spring.internal.messaging;

import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.internal.properties.TidingsProperties;
import java.util.Map;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.json.JsonMapper;

/** CloudEvents JSON with its own mapper for records, so the application's JSON settings for HTTP do not change them. */
@Configuration(proxyBeanMethods = false)
public class JsonFormatConfiguration {

    /**
     * With annotations that are too old, Jackson may fail only at its first map, such as the headers of a message. This
     * fails the start instead, and {@link JacksonFailureAnalyzer} explains it. Without a store, a service may never
     * meet a map.
     */
    @Bean
    static BeanFactoryPostProcessor tidingsJacksonCheck() {
        return beans -> {
            if (beans.getBeanNamesForType(Store.class, true, false).length == 0) return;
            try {
                JsonMapper.shared().writeValueAsString(Map.of());
            } catch (LinkageError e) {
                throw new IllegalStateException("The versions of Jackson's jars do not match: " + e.getMessage(), e);
            }
        };
    }

    @Bean
    @ConditionalOnMissingBean
    MessageFormat tidingsMessageFormat(TidingsProperties properties, EventClasses events, ApplicationContext context) {
        var limits = properties.limits().toLimits();
        var names = properties.memberNames();
        var format = names == null ? CloudEventsJson.with(limits) : CloudEventsJson.with(names.mapper(), limits);
        if (properties.logNulls()) format = CloudEventsJson.loggingNulls(format);
        var mapper = events.all().isEmpty() ? null : new ApplicationMapper(context).find();
        return mapper == null ? format : CloudEventsJson.withEventMapper(format, mapper);
    }
}
