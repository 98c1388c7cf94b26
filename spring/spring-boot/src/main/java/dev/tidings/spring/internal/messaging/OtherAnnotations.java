package dev.tidings.spring.internal.messaging;

import dev.tidings.ConfigurationException;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

/** The annotations of other libraries that do not work on a {@code Subscribe} method as they do on a listener. */
record OtherAnnotations(Method method, Class<?> beanClass) {
    /** @throws ConfigurationException if messages would miss the method, reach it twice, or reach it unchecked */
    void check(Object bean) {
        var bulkhead = find("io.github.resilience4j.bulkhead.annotation.Bulkhead");
        if (AopUtils.isAopProxy(bean)) {
            if (has("org.springframework.cache.annotation.Cacheable"))
                throw refusal(
                        "@Cacheable, so a message that hits the cache would be lost. Remove it: the inbox skips duplicates");
            if (has("io.github.resilience4j.timelimiter.annotation.TimeLimiter"))
                throw refusal(
                        "@TimeLimiter, which needs another thread. Remove it, and set the subscription's timeout");
            if (bulkhead.getValue("type").map(Object::toString).orElse("").equals("THREADPOOL"))
                throw refusal("a @Bulkhead with its own threads. Remove it, and set the subscription's concurrency");
        }
        if (has("org.springframework.amqp.rabbit.annotation.RabbitListener")
                || has("org.springframework.kafka.annotation.KafkaListener"))
            throw refusal(
                    "the annotation of a Spring listener. Its calls bypass the inbox, so an event could take effect"
                            + " twice. Move that annotation to a method of its own, or remove it");
        if (Stream.of(method.getParameters())
                        .anyMatch(each -> MergedAnnotations.from(each).isPresent("jakarta.validation.Valid"))
                && !isValidated(bean))
            throw refusal("a @Valid parameter that nothing checks. Add @Validated to the class and"
                    + " spring-boot-starter-validation to the project, or remove @Valid");
    }

    private static boolean isValidated(Object bean) {
        for (var each = bean; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(proxy))
            for (var advisor : proxy.getAdvisors())
                if (advisor.getAdvice().getClass().getName().startsWith("org.springframework.validation.")) return true;
        return bean instanceof ScopedObject; // its target may not exist yet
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
