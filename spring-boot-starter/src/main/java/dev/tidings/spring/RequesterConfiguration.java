package dev.tidings.spring;

import dev.tidings.Command;
import dev.tidings.PublishOptions;
import dev.tidings.Requester;
import dev.tidings.Tidings;
import dev.tidings.internal.publish.Requests;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A {@link Requester} whose commands inherit the correlation of the HTTP request. */
@Configuration(proxyBeanMethods = false)
class RequesterConfiguration {

    /** Asks for {@link Tidings} at each call, because that may depend on beans that need the requester. */
    @Bean
    @ConditionalOnMissingBean
    Requester tidingsRequester(ObjectProvider<Tidings> tidings, ObjectProvider<RequestCorrelation> requests) {
        return new Requester() {
            @Override
            public <R, C extends Record & Command<R>> R request(C command, Duration timeout, PublishOptions options) {
                // Tidings knows the transactions of its own database only if it has one.
                if (TransactionSynchronizationManager.isActualTransactionActive())
                    throw Requests.insideTransaction(command);
                var request = options.correlation() == null ? requests.getIfAvailable() : null;
                var inherited = request == null ? null : request.current();
                return tidings.getObject()
                        .requester()
                        .request(command, timeout, inherited == null ? options : options.correlation(inherited));
            }
        };
    }
}
