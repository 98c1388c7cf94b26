package dev.tidings.spring.internal.messaging;

import dev.tidings.Publisher;
import dev.tidings.spring.internal.transaction.TransactionalPublisher;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;

/** Warns once for each class if Spring's events have a subscription, but {@code tidings.spring-events} is off. Thread-safe. */
final class UnpublishedEvents implements ApplicationListener<ApplicationEvent>, SmartInitializingSingleton {
    private static final Logger log = LoggerFactory.getLogger(Publisher.class);

    private final Supplier<Collection<Class<?>>> declared;
    private final List<Class<?>> local;
    private final Set<Class<?>> seen = ConcurrentHashMap.newKeySet();
    private volatile Collection<Class<?>> handled = List.of();

    UnpublishedEvents(Supplier<Collection<Class<?>>> declared, List<Class<?>> local) {
        this.declared = declared;
        this.local = local;
    }

    /** An earlier event must not create the subscriptions, which may need the bean that raises it. */
    @Override
    public void afterSingletonsInstantiated() {
        handled = declared.get();
    }

    @Override
    public void onApplicationEvent(ApplicationEvent raised) {
        Object event = raised instanceof PayloadApplicationEvent<?> wrapper ? wrapper.getPayload() : raised;
        if (handled.isEmpty() || TransactionalPublisher.isHandling(event) || !seen.add(event.getClass())) return;
        if (handled.stream().anyMatch(type -> type.isInstance(event))
                && local.stream().noneMatch(type -> type.isInstance(event)))
            log.warn(
                    "publishEvent does not reach the subscriptions of {}. Set tidings.spring-events=true. If the event"
                            + " is meant to be local, or you publish it yourself, add its class to tidings.local-events instead",
                    event.getClass().getName());
    }

    /** Only the caller's thread knows whether a handler passes its own event on. */
    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }
}
