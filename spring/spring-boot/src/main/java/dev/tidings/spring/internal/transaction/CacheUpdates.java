package dev.tidings.spring.internal.transaction;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.transaction.OwnedTransaction;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Caching;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Lets the messages of a transaction wait for the {@code @CacheEvict} or {@code @CachePut} of a method around it. Spring
 * usually updates the cache after the transaction has ended, and so after its callbacks.
 */
public final class CacheUpdates extends StaticMethodMatcherPointcutAdvisor {

    private static final long serialVersionUID = 1;

    private static final List<Class<? extends Annotation>> UPDATES =
            List.of(CacheEvict.class, CachePut.class, Caching.class);

    private static final ThreadLocal<@Nullable Call> OF_THREAD = new ThreadLocal<>();

    public CacheUpdates() {
        super(new Around());
        setOrder(HIGHEST_PRECEDENCE + 2); // outside the cache's advice, and inside Spring's own first ones
    }

    @Override
    public boolean matches(Method method, Class<?> type) {
        var own = AopUtils.getMostSpecificMethod(method, type);
        return Modifier.isPublic(method.getModifiers())
                && AnnotationUtils.isCandidateClass(type, UPDATES)
                && (updatesAfterwards(own) || updatesAfterwards(own.getDeclaringClass()));
    }

    /** An eviction before the call is over when the transaction begins. */
    private static boolean updatesAfterwards(AnnotatedElement place) {
        var evict = AnnotatedElementUtils.findMergedAnnotation(place, CacheEvict.class);
        var several = AnnotatedElementUtils.findMergedAnnotation(place, Caching.class);
        return AnnotatedElementUtils.hasAnnotation(place, CachePut.class)
                || (evict != null && !evict.beforeInvocation())
                || (several != null
                        && (several.put().length > 0
                                || Stream.of(several.evict()).anyMatch(each -> !each.beforeInvocation())));
    }

    /** One call of such a method. It holds only its latest transaction, so that a long job delays no earlier one. */
    private static final class Call {
        private @Nullable OwnedTransaction latest;
        private boolean hasCommitted;

        void release() {
            if (latest != null && hasCommitted) latest.committed();
            latest = null;
            hasCommitted = false;
        }
    }

    /** Calls its method once, and passes each exception on. */
    static final class Around implements MethodInterceptor {
        @Override
        public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
            if (OF_THREAD.get() != null || TransactionSynchronizationManager.isActualTransactionActive())
                return invocation.proceed();
            var call = new Call();
            OF_THREAD.set(call);
            try {
                return invocation.proceed();
            } finally {
                OF_THREAD.remove();
                call.release();
            }
        }
    }

    /** An inner transaction does not take the place of the running one. */
    static void began(OwnedTransaction transaction) {
        var call = OF_THREAD.get();
        if (call == null || (call.latest != null && !call.latest.hasEnded())) return;
        call.release();
        call.latest = transaction;
    }

    static boolean follow(OwnedTransaction transaction) {
        var call = OF_THREAD.get();
        return call != null && transaction.equals(call.latest);
    }

    /** Lets the messages of a committed transaction leave, now or after the updates. */
    static void after(OwnedTransaction committed) {
        if (follow(committed)) requireNonNull(OF_THREAD.get()).hasCommitted = true;
        else committed.committed();
    }
}
