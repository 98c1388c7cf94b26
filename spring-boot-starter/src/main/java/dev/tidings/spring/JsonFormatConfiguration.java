package dev.tidings.spring;

import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** CloudEvents JSON with its own mapper, so the application's JSON settings for HTTP do not change messages. */
@Configuration(proxyBeanMethods = false)
class JsonFormatConfiguration {

    @Bean
    @ConditionalOnMissingBean
    MessageFormat tidingsMessageFormat(TidingsProperties properties) {
        var limits = properties.limits().toLimits();
        var names = properties.memberNames();
        return names == null ? CloudEventsJson.with(limits) : CloudEventsJson.with(names.mapper(), limits);
    }
}
