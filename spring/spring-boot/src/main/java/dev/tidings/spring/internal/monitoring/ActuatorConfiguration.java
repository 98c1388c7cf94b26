package dev.tidings.spring.internal.monitoring;

import dev.tidings.spring.internal.properties.Credentials;
import java.util.regex.Pattern;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** A filter that hides the broker's password and the master keys in Actuator. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(SanitizingFunction.class)
public class ActuatorConfiguration {

    /** Also matches the environment variable {@code TIDINGS_PERSONALDATA_MASTERKEYS}. */
    private static final Pattern MASTER_KEYS =
            Pattern.compile("(?i)tidings[._-]*personal[._-]*data[._-]*master[._-]*keys.*");

    @Bean
    SanitizingFunction tidingsSanitizingFunction() {
        return data -> {
            if (MASTER_KEYS.matcher(data.getKey()).matches()) return data.withSanitizedValue();
            return data.getValue() instanceof CharSequence text
                    ? data.withValue(Credentials.hiddenIn(text.toString()))
                    : data;
        };
    }
}
