package dev.tidings.spring.internal.messaging;

import dev.tidings.Publisher;
import dev.tidings.spring.internal.properties.TidingsProperties;
import dev.tidings.spring.internal.transaction.ListenerErrors;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ApplicationEventMulticaster;

/** The bridge from Spring's events to the outbox, and the guards for the places where the two meet. */
@Configuration(proxyBeanMethods = false)
public class SpringEventsConfiguration {

    /** A child context needs none, because Spring passes its events to the parent. */
    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnBooleanProperty("tidings.spring-events")
    static SpringEvents tidingsSpringEvents(
            ObjectProvider<EventClasses> classes, ObjectProvider<Publisher> publisher, TidingsProperties properties) {
        return new SpringEvents(classes, publisher, properties.localEvents());
    }

    /** Spring needs this bean before it can bind {@link TidingsProperties}. */
    @Bean
    @ConditionalOnBooleanProperty("tidings.spring-events")
    static SubscribedListeners tidingsSubscribedListeners(ConfigurableListableBeanFactory beans) {
        return new SubscribedListeners(beans);
    }

    @Bean
    @ConditionalOnMissingBean(SpringEvents.class)
    UnpublishedEvents tidingsUnpublishedEvents(
            ObjectProvider<Declarations> declarations, TidingsProperties properties) {
        return new UnpublishedEvents(() -> declarations.getObject().handled(), properties.localEvents());
    }

    @Bean
    SmartInitializingSingleton tidingsListenerErrors(ObjectProvider<ApplicationEventMulticaster> multicasters) {
        return () -> multicasters.forEach(ListenerErrors::watch);
    }
}
