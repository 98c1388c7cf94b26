package dev.tidings.spring.internal.messaging;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.internal.properties.ClassPath;
import dev.tidings.spring.internal.properties.TidingsProperties;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.event.TransactionalEventListener;

/**
 * Turns off the {@code @EventListener} of a {@link Subscribe} method. With {@code tidings.spring-events}, the method
 * would get each event twice: from Spring, and from its queue.
 */
record SubscribedListeners(BeanFactory beans) implements EventListenerFactory, Ordered {
    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    @Override
    public boolean supportsMethod(Method method) {
        return AnnotatedElementUtils.hasAnnotation(method, Subscribe.class)
                && method.getParameterCount() == 1
                && !List.of(List.class, Message.class).contains(method.getParameterTypes()[0])
                && local().noneMatch(type -> type.isAssignableFrom(method.getParameterTypes()[0]));
    }

    @Override
    public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
        var name = type.getName() + "." + method.getName();
        if (local().anyMatch(method.getParameterTypes()[0]::isAssignableFrom))
            throw new ConfigurationException(
                    "@Subscribe method " + name + " is also an event listener, so it would get"
                            + " published events twice. Give the classes of tidings.local-events a listener method of their own.");
        var listener = requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class));
        var phased = AnnotatedElementUtils.findMergedAnnotation(method, TransactionalEventListener.class);
        if (!listener.condition().isEmpty()
                || (phased != null && !phased.phase().name().endsWith("_COMMIT")))
            throw new ConfigurationException(
                    "@Subscribe method " + name + " gets each committed event, whatever the condition"
                            + " or the phase of its listener annotation says. Remove one of the two annotations.");
        // Spring Modulith's documents list only the events of listeners.
        if (phased != null || !ClassPath.has("org.springframework.modulith.ApplicationModule"))
            log.warn(
                    "the listener annotation of {} is ignored, because its @Subscribe gets the same events. Remove it",
                    name);
        return (ApplicationEvent event) -> {};
    }

    private Stream<Class<?>> local() {
        return beans.getBean(TidingsProperties.class).localEvents().stream();
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
