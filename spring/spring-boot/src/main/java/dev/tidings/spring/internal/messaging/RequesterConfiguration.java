package dev.tidings.spring.internal.messaging;

import dev.tidings.Command;
import dev.tidings.PublishOptions;
import dev.tidings.Requester;
import dev.tidings.Tidings;
import dev.tidings.internal.publish.Requests;
import dev.tidings.spring.internal.monitoring.RequestCorrelation;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A {@link Requester} whose commands inherit the correlation of the HTTP request. */
@Configuration(proxyBeanMethods = false)
public class RequesterConfiguration {

    /** Asks for {@link Tidings} at the first call, because that may depend on beans that need the requester. */
    @Bean
    @ConditionalOnMissingBean
    Requester tidingsRequester(ObjectProvider<Tidings> instances, ObjectProvider<RequestCorrelation> requests) {
        var tidings = new LateBean<Tidings>(instances::getObject);
        var correlations = new LateBean<RequestCorrelation>(requests::getIfAvailable);
        return new Requester() {
            @Override
            public <R, C extends Record & Command<R>> R request(C command, Duration timeout, PublishOptions options) {
                // Tidings knows the transactions of its own database only if it has one.
                if (TransactionSynchronizationManager.isActualTransactionActive())
                    throw Requests.insideTransaction(command);
                var request = options.correlation() == null ? correlations.orNull() : null;
                var inherited = request == null ? null : request.current();
                return tidings.get()
                        .requester()
                        .request(command, timeout, inherited == null ? options : options.correlation(inherited));
            }
        };
    }
}
