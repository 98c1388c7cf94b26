package dev.tidings.spring.internal.transaction;

import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.internal.transaction.OwnedTransaction;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.AfterAdvice;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.aspectj.AbstractAspectJAdvice;
import org.springframework.aop.aspectj.AspectJPrecedenceInformation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ReflectiveMethodInvocation;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.DirectFieldAccessor;

/**
 * Surrounds one aspect of a bean with two advisors. The outer one begins an {@link AdvisedCall}, and the inner one sees
 * each time that the aspect proceeds. They act only within a {@code Subscribe} method. Thread-safe.
 */
public final class AspectWatch {
    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** Their advice calls a method once, and passes its exception on. It is spared the savepoint. */
    private static final List<String> HARMLESS = List.of(
            CacheUpdates.class.getName(),
            "org.springframework.aop.interceptor.",
            "org.springframework.dao.",
            "org.springframework.transaction.",
            "org.springframework.validation.",
            "io.micrometer.",
            "io.opentelemetry.");

    private static final ThreadLocal<@Nullable Handling> HANDLING = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable AdvisedCall> CALL = new ThreadLocal<>();

    private final boolean retries;

    /** A running {@code Subscribe} method. */
    public record Handling(Method method, int messages, OwnedTransaction owner) implements AutoCloseable {

        /** Returns null if the transaction cannot be undone. */
        public static @Nullable Handling begin(Method method, int messages, Transaction tx) {
            var owner = AdvisedCall.ownerOf(tx);
            HANDLING.set(owner == null ? null : new Handling(method, messages, owner));
            return HANDLING.get();
        }

        @Override
        public void close() {
            HANDLING.remove();
        }
    }

    private interface OwnAdvice extends MethodInterceptor {
        @Override
        @SuppressWarnings("NullAway") // a void method returns null
        @Nullable
        Object invoke(MethodInvocation invocation) throws Throwable;
    }

    private AspectWatch(boolean retries) {
        this.retries = retries;
    }

    /** Watches the aspects of a bean with handlers, or only the retries of another bean. Idempotent. */
    public static void addTo(@Nullable Object bean, boolean hasHandlers) {
        for (var each = bean; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(proxy))
            synchronized (HARMLESS) {
                addToProxy(proxy, hasHandlers);
            }
    }

    private static void addToProxy(Advised proxy, boolean hasHandlers) {
        var advisors = proxy.getAdvisors();
        if (Stream.of(advisors).anyMatch(each -> each.getAdvice() instanceof OwnAdvice)) return;
        for (int i = advisors.length - 1; i >= 0; i--) {
            if (!(advisors[i] instanceof PointcutAdvisor aspect)) continue;
            var origin = originOf(aspect.getAdvice());
            if (origin == null || !(hasHandlers || origin.contains("Retry"))) continue;
            if (proxy.isFrozen()) {
                log.warn(
                        "the proxy of {} is frozen, so Tidings cannot undo a call that an aspect repeats",
                        proxy.getTargetClass());
                return;
            }
            var watch = new AspectWatch(origin.contains("Retry"));
            proxy.addAdvisor(i + 1, new DefaultPointcutAdvisor(aspect.getPointcut(), (OwnAdvice) AspectWatch::within));
            proxy.addAdvisor(i, new DefaultPointcutAdvisor(aspect.getPointcut(), (OwnAdvice) watch::around));
        }
    }

    /** Returns the name of the class behind an advice, or null if the advice cannot interfere. */
    private static @Nullable String originOf(Advice advice) {
        if (!(advice instanceof MethodInterceptor) || advice instanceof AfterAdvice) return null;
        // The first test keeps the second from loading AspectJ.
        var origin = advice instanceof AspectJPrecedenceInformation && advice instanceof AbstractAspectJAdvice aspect
                ? aspect.getAspectJAdviceMethod().getDeclaringClass().getName()
                : advice.getClass().getName();
        return HARMLESS.stream().anyMatch(origin::startsWith) ? null : origin;
    }

    private @Nullable Object around(MethodInvocation invocation) throws Throwable {
        var handling = HANDLING.get();
        if (handling == null) return invocation.proceed();
        var method = invocation.getMethod();
        boolean isHandler = method.getName().equals(handling.method().getName())
                && handling.method().getDeclaringClass().isInstance(invocation.getThis());
        var outer = CALL.get();
        try (var call = isHandler || retries ? new AdvisedCall(handling.owner(), method, isHandler) : null) {
            CALL.set(call);
            var result = invocation.proceed();
            if (call != null && isHandler) call.returned(handling.messages());
            return result;
        } finally {
            CALL.set(outer);
        }
    }

    private static @Nullable Object within(MethodInvocation invocation) throws Throwable {
        var call = CALL.get();
        if (call == null || !(invocation instanceof ReflectiveMethodInvocation chain)) return invocation.proceed();
        try {
            return call.proceed(chain.invocableClone());
        } catch (Throwable e) {
            // An interceptor that proceeds again without a clone would go on after this advice.
            var fields = new DirectFieldAccessor(chain);
            var index = "currentInterceptorIndex";
            if (fields.isReadableProperty(index) && fields.getPropertyValue(index) instanceof Integer here)
                fields.setPropertyValue(index, here - 1);
            throw e;
        }
    }
}
