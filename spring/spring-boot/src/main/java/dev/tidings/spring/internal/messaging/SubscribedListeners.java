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
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

/**
 * Turns off the {@code @EventListener} of a {@link Subscribe} method. With {@code tidings.spring-events}, the method
 * would get each event twice: from Spring, and from its queue. It refuses a listener that the queue cannot replace.
 */
record SubscribedListeners(BeanFactory beans) implements EventListenerFactory, Ordered {
    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    @Override
    public boolean supportsMethod(Method method) {
        if (!AnnotatedElementUtils.hasAnnotation(method, Subscribe.class) || method.getParameterCount() != 1)
            return false;
        var taken = method.getParameterTypes()[0];
        if (taken == List.class || taken == Message.class || local().anyMatch(type -> type.isAssignableFrom(taken)))
            return false;
        if (listensToRollbacks(method)) return false; // its queue gets no such event
        if (!isSelective(method) && local().noneMatch(taken::isAssignableFrom)) return true;
        throw new ConfigurationException(
                "@Subscribe method " + method.getDeclaringClass().getName() + "." + method.getName()
                        + " is also a listener of Spring with a condition, a phase or tidings.local-events. Its queue brings each"
                        + " committed event, so an event could take effect twice. Move the listener's annotation to a method of its"
                        + " own, or remove it.");
    }

    private static boolean listensToRollbacks(Method method) {
        var phased = AnnotatedElementUtils.findMergedAnnotation(method, TransactionalEventListener.class);
        return phased != null && phased.phase() == TransactionPhase.AFTER_ROLLBACK;
    }

    private static boolean isSelective(Method method) {
        var listener = requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class));
        var phased = AnnotatedElementUtils.findMergedAnnotation(method, TransactionalEventListener.class);
        return !listener.condition().isEmpty()
                || (phased != null && !phased.phase().name().endsWith("_COMMIT"));
    }

    @Override
    public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
        var name = type.getName() + "." + method.getName();
        var phased = AnnotatedElementUtils.findMergedAnnotation(method, TransactionalEventListener.class);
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
