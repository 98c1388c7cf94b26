package dev.tidings.spring;

import dev.tidings.Subscription;
import dev.tidings.Transaction;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.aspectj.AbstractAspectJAdvice;
import org.springframework.aop.aspectj.AspectJPrecedenceInformation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;

/**
 * The aspects of a {@link Subscribe} method. They run within the message's transaction, and may repeat the method, skip
 * it or swallow its exception. This is the innermost advice, so it sees each real call. Thread-safe.
 */
final class MethodAspects extends StaticMethodMatcherPointcut implements MethodInterceptor {
    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** Their advice calls a method once, and passes its exception on. Their handlers are spared the savepoint. */
    private static final List<String> HARMLESS = List.of(
            "org.springframework.aop.interceptor.Expose",
            "org.springframework.dao.",
            "org.springframework.transaction.",
            "org.springframework.validation.",
            "io.micrometer.",
            "io.opentelemetry.");

    private static final ThreadLocal<@Nullable AdvisedCall> OF_THREAD = new ThreadLocal<>();

    private final Method method;
    private final Class<?> beanClass;
    private final Advisor advisor = new DefaultPointcutAdvisor(this, this);
    private volatile @Nullable Boolean needsWatch;

    MethodAspects(Method method, Class<?> beanClass) {
        this.method = method;
        this.beanClass = beanClass;
    }

    /** A call of the method through the proxies of a bean. */
    interface Call {
        void on(Object bean) throws Exception;
    }

    void call(Object bean, int messages, Transaction tx, Call call) throws Exception {
        var owner = Boolean.FALSE.equals(needsWatch) ? null : AdvisedCall.ownerOf(tx);
        if (owner == null) {
            call.on(bean);
            return;
        }
        var target = bean instanceof ScopedObject scoped ? scoped.getTargetObject() : bean;
        if (!watch(target)) {
            call.on(target);
            return;
        }
        try (var advised = new AdvisedCall(owner)) {
            OF_THREAD.set(advised);
            call.on(target);
            advised.returned(name(), messages);
        } finally {
            OF_THREAD.remove();
        }
    }

    /** Adds this advice to the innermost proxy if the method has aspects, and returns whether it is there. */
    boolean watch(Object bean) {
        var proxies = new ArrayList<Advised>();
        for (var each = bean; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(proxy))
            proxies.add(proxy);
        if (needsWatch == null) needsWatch = canAndMustWatch(proxies);
        if (!needsWatch) return false;
        synchronized (advisor) {
            if (proxies.getLast().indexOf(advisor) < 0) proxies.getLast().addAdvisor(advisor);
        }
        return true;
    }

    private boolean canAndMustWatch(List<Advised> proxies) {
        if (proxies.stream().flatMap(proxy -> Stream.of(proxy.getAdvisors())).noneMatch(this::mayInterfere))
            return false;
        if (!proxies.getLast().isFrozen()) return true;
        log.warn("the proxy of {} is frozen, so Tidings cannot undo a call that an aspect repeats", name());
        return false;
    }

    private boolean mayInterfere(Advisor other) {
        if (!(other instanceof PointcutAdvisor pointed)
                || !pointed.getPointcut().getMethodMatcher().matches(method, beanClass)) return false;
        var advice = other.getAdvice();
        var origin = advice instanceof AspectJPrecedenceInformation && advice instanceof AbstractAspectJAdvice aspect
                ? aspect.getAspectJAdviceMethod().getDeclaringClass()
                : advice.getClass();
        return HARMLESS.stream().noneMatch(origin.getName()::startsWith);
    }

    private String name() {
        return beanClass.getName() + "." + method.getName();
    }

    @Override
    public boolean matches(Method called, Class<?> targetClass) {
        return AopUtils.getMostSpecificMethod(called, targetClass)
                .equals(AopUtils.getMostSpecificMethod(method, targetClass));
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        var advised = OF_THREAD.get();
        if (advised == null) return invocation.proceed();
        OF_THREAD.remove(); // the method may call another handler
        try {
            return advised.proceed(invocation);
        } finally {
            OF_THREAD.set(advised);
        }
    }
}
