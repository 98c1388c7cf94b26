package dev.tidings.spring.internal.messaging;

import dev.tidings.ConfigurationException;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.internal.transaction.AspectWatch;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

/** The {@link Subscribe} methods of all beans. The search reads classes and creates no bean. */
public record SubscribeMethods(ConfigurableListableBeanFactory beans, List<SubscribeMethod> all) {

    public SubscribeMethods {
        all = List.copyOf(all);
    }

    public static SubscribeMethods in(ConfigurableListableBeanFactory beans) {
        var found = new ArrayList<SubscribeMethod>();
        candidates(beans)
                .forEach((beanName, beanClass) -> methodsOf(beanClass)
                        .map(method -> SubscribeMethod.of(beans, beanName, beanClass, method))
                        .forEach(found::add));
        return new SubscribeMethods(beans, found);
    }

    /**
     * Searches again, after the beans were created. For a bean that did not exist yet, the first search saw only the
     * declared type.
     *
     * @throws ConfigurationException if the first search has missed a method
     */
    void requireComplete() {
        candidates(beans).forEach((beanName, beanClass) -> {
            long known = all.stream().filter(method -> method.isOf(beanName)).count();
            if (methodsOf(beanClass).count() > known)
                throw new ConfigurationException("Bean '" + beanName + "' has a @Subscribe method that its declared"
                        + " type lacks, so the method would get no messages. Declare " + beanClass.getName()
                        + " as the return type of its @Bean method.");
        });
    }

    /** Returns the methods that listen after a commit and have no queue, each as its class and its name. */
    public List<String> listenersAfterCommit() {
        MethodIntrospector.MetadataLookup<Boolean> listens = method -> {
            var listener = AnnotatedElementUtils.findMergedAnnotation(method, TransactionalEventListener.class);
            boolean isAfterCommit = listener != null && listener.phase() == TransactionPhase.AFTER_COMMIT;
            return (isAfterCommit && !AnnotatedElementUtils.hasAnnotation(method, Subscribe.class)) ? true : null;
        };
        return candidates(beans).values().stream()
                .flatMap(type -> MethodIntrospector.selectMethods(type, listens).keySet().stream()
                        .map(method -> type.getName() + "." + method.getName()))
                .toList();
    }

    /** A handler may call any bean. Call this after the beans of the handlers have their own watch. */
    void watchRetries() {
        if (!all.isEmpty())
            for (var name : beans.getSingletonNames()) AspectWatch.addTo(beans.getSingleton(name), false);
    }

    private static Map<String, Class<?>> candidates(ConfigurableListableBeanFactory beans) {
        var classes = new LinkedHashMap<String, Class<?>>();
        for (var beanName : beans.getBeanNamesForType(Object.class, true, false)) {
            if (ScopedProxyUtils.isScopedTarget(beanName)) continue; // its proxy is a bean as well
            var beanClass = targetClass(beans, beanName);
            if (beanClass != null && AnnotationUtils.isCandidateClass(beanClass, Subscribe.class))
                classes.put(beanName, beanClass);
        }
        return classes;
    }

    private static @Nullable Class<?> targetClass(ConfigurableListableBeanFactory beans, String beanName) {
        var beanClass = AutoProxyUtils.determineTargetClass(beans, beanName);
        if (beanClass == null || !ScopedObject.class.isAssignableFrom(beanClass)) return beanClass;
        return AutoProxyUtils.determineTargetClass(beans, ScopedProxyUtils.getTargetBeanName(beanName));
    }

    private static Stream<Method> methodsOf(Class<?> beanClass) {
        MethodIntrospector.MetadataLookup<Boolean> marked =
                method -> AnnotatedElementUtils.hasAnnotation(method, Subscribe.class) ? true : null;
        return MethodIntrospector.selectMethods(beanClass, marked).keySet().stream();
    }
}
