package dev.tidings.spring.internal.monitoring;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationPredicate;
import java.util.regex.Pattern;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Keeps the polls of Tidings from datasource-micrometer, which would begin a trace for each. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "net.ttddyy.observation.tracing.DataSourceObservationListener")
public class ObservationConfiguration {

    /** Handlers run on threads that have the name of their queue and a number. */
    private static final Pattern OWN_THREAD =
            Pattern.compile("tidings-(?!.*-\\d+$).*|tidings-projection-.*|.*-(returns|fetching|followers|lines)");

    @Bean
    ObservationPredicate tidingsPollsAreNotObserved() {
        return (name, context) -> !name.startsWith("jdbc.")
                || (context.getParentObservation() instanceof Observation parent && !parent.isNoop())
                || !OWN_THREAD.matcher(Thread.currentThread().getName()).matches();
    }
}
