package dev.tidings.spring.internal.messaging;

import dev.tidings.ConfigurationException;
import dev.tidings.Subscription;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.validation.annotation.Validated;

/** The annotations of other libraries that do not work on a {@code Subscribe} method as they do on a listener. */
record OtherAnnotations(Method method, Class<?> beanClass) {
    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** @throws ConfigurationException if an aspect would keep messages from the method */
    void check(Object bean, boolean hasSpringEvents) {
        var bulkhead = find("io.github.resilience4j.bulkhead.annotation.Bulkhead");
        if (AopUtils.isAopProxy(bean)) {
            if (has("org.springframework.cache.annotation.Cacheable"))
                log.warn(
                        "{} has @Cacheable. A message that hits the cache counts as handled, even the retry after a failed commit."
                                + " Each hit is reported. Remove the annotation to be safe: the inbox skips duplicates",
                        this);
            if (has("io.github.resilience4j.timelimiter.annotation.TimeLimiter"))
                throw refusal(
                        "@TimeLimiter, which needs another thread. Remove it, and set the subscription's timeout");
            if (bulkhead.getValue("type").map(Object::toString).orElse("").equals("THREADPOOL"))
                throw refusal("a @Bulkhead with its own threads. Remove it, and set the subscription's concurrency");
        }
        if (has("org.springframework.amqp.rabbit.annotation.RabbitListener")
                || has("org.springframework.kafka.annotation.KafkaListener")
                || (!hasSpringEvents && has(EventListener.class.getName())))
            log.warn(
                    "{} is also a listener of Spring. Those calls bypass the inbox, so an event that comes both ways"
                            + " takes effect twice. Move the listener's annotation to a method of its own, or remove it",
                    this);
        if (Stream.of(method.getParameters())
                        .anyMatch(each -> MergedAnnotations.from(each).isPresent("jakarta.validation.Valid"))
                && !AnnotatedElementUtils.hasAnnotation(beanClass, Validated.class))
            log.warn("{} does not validate its @Valid parameter. Add @Validated to the class", this);
    }

    private boolean has(String annotation) {
        return find(annotation).isPresent();
    }

    private MergedAnnotation<?> find(String annotation) {
        return MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                .get(annotation);
    }

    private ConfigurationException refusal(String annotation) {
        return new ConfigurationException(this + " has " + annotation + ".");
    }

    @Override
    public String toString() {
        return "@Subscribe method " + beanClass.getName() + "." + method.getName();
    }
}
