package dev.tidings.spring.internal.messaging;

import dev.tidings.spring.internal.transaction.TransactionalPublisher;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;

/** Refuses a Spring event that has a subscription while {@code tidings.spring-events} is off. Thread-safe. */
final class UnpublishedEvents implements ApplicationListener<ApplicationEvent>, SmartInitializingSingleton {

    private final Supplier<Collection<Class<?>>> declared;
    private final List<Class<?>> local;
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
        if (handled.stream().anyMatch(type -> type.isInstance(event))
                && local.stream().noneMatch(type -> type.isInstance(event))
                && !TransactionalPublisher.isHandling(event))
            throw new IllegalStateException("publishEvent would not reach the subscriptions of "
                    + event.getClass().getName() + ". Set tidings.spring-events=true. If the event is meant to be"
                    + " local, or you publish it yourself, add its class to tidings.local-events instead.");
    }

    /** Only the caller's thread knows whether a handler passes its own event on. */
    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }
}
