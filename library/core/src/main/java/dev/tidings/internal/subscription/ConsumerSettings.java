package dev.tidings.internal.subscription;

import dev.tidings.CircuitBreaker;
import dev.tidings.ConfigurationException;
import dev.tidings.Ordering;
import dev.tidings.Subscription;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How a subscription handles its messages. {@link QueueSubscription} checks the values.
 *
 * @param perSecond 0 for no limit
 * @param ageBudget null for none
 * @param timeout null for none
 * @param batch 0 for the default
 * @param retry null for the default
 * @param ordering null for the default
 * @param isOwn whether an engine of Tidings has declared the queue
 */
record ConsumerSettings(
        @Nullable Integer concurrency,
        int perSecond,
        @Nullable Duration ageBudget,
        @Nullable Duration timeout,
        boolean once,
        int batch,
        @Nullable RetryPolicy retry,
        @Nullable Ordering ordering,
        @Nullable CircuitBreaker breaker,
        BareRules bare,
        boolean isOwn,
        boolean onPlatformThreads) {

    static final ConsumerSettings DEFAULT =
            new ConsumerSettings(null, 0, null, null, true, 0, null, null, null, BareRules.NONE, false, false);

    int threads() {
        return concurrency == null ? Subscription.DEFAULT_CONCURRENCY : concurrency;
    }

    ConsumerSettings concurrency(int concurrency) {
        return new ConsumerSettings(
                concurrency,
                perSecond,
                ageBudget,
                timeout,
                once,
                batch,
                retry,
                ordering,
                breaker,
                bare,
                isOwn,
                onPlatformThreads);
    }

    ConsumerSettings perSecond(int perSecond) {
        return new ConsumerSettings(
                concurrency,
                perSecond,
                ageBudget,
                timeout,
                once,
                batch,
                retry,
                ordering,
                breaker,
                bare,
                isOwn,
                onPlatformThreads);
    }

    ConsumerSettings ageBudget(Duration ageBudget) {
        return new ConsumerSettings(
                concurrency,
                perSecond,
                ageBudget,
                timeout,
                once,
                batch,
                retry,
                ordering,
                breaker,
                bare,
                isOwn,
                onPlatformThreads);
    }

    ConsumerSettings timeout(@Nullable Duration timeout) {
        return new ConsumerSettings(
                concurrency,
                perSecond,
                ageBudget,
                timeout,
                once,
                batch,
                retry,
                ordering,
                breaker,
                bare,
                isOwn,
                onPlatformThreads);
    }

    ConsumerSettings atLeastOnce() {
        return new ConsumerSettings(
                concurrency,
                perSecond,
                ageBudget,
                timeout,
                false,
                batch,
                retry,
                ordering,
                breaker,
                bare,
                isOwn,
                onPlatformThreads);
    }

    ConsumerSettings batch(int batch) {
        return new ConsumerSettings(
                concurrency,
                perSecond,
                ageBudget,
                timeout,
                once,
                batch,
                retry,
                ordering,
                breaker,
                bare,
                isOwn,
                onPlatformThreads);
    }

    ConsumerSettings retry(RetryPolicy retry) {
        return new ConsumerSettings(
                concurrency,
                perSecond,
                ageBudget,
                timeout,
                once,
                batch,
                retry,
                ordering,
                breaker,
                bare,
                isOwn,
                onPlatformThreads);
    }

    ConsumerSettings ordering(Ordering ordering) {
        return new ConsumerSettings(
                concurrency,
                perSecond,
                ageBudget,
                timeout,
                once,
                batch,
                retry,
                ordering,
                breaker,
                bare,
                isOwn,
                onPlatformThreads);
    }

    ConsumerSettings breaker(CircuitBreaker breaker) {
        return new ConsumerSettings(
                concurrency,
                perSecond,
                ageBudget,
                timeout,
                once,
                batch,
                retry,
                ordering,
                breaker,
                bare,
                isOwn,
                onPlatformThreads);
    }

    ConsumerSettings bare(BareRules bare) {
        return new ConsumerSettings(
                concurrency,
                perSecond,
                ageBudget,
                timeout,
                once,
                batch,
                retry,
                ordering,
                breaker,
                bare,
                isOwn,
                onPlatformThreads);
    }

    ConsumerSettings own() {
        return new ConsumerSettings(
                concurrency,
                perSecond,
                ageBudget,
                timeout,
                once,
                batch,
                retry,
                ordering,
                breaker,
                bare,
                true,
                onPlatformThreads);
    }

    ConsumerSettings platformThreads() {
        return new ConsumerSettings(
                concurrency, perSecond, ageBudget, timeout, once, batch, retry, ordering, breaker, bare, isOwn, true);
    }

    RetryPolicy policy() {
        return retry == null ? RetryPolicy.DEFAULT : retry;
    }

    /** Returns the stricter of each setting. */
    ConsumerSettings and(ConsumerSettings other, String queue) {
        if (retry != null && other.retry() != null && !retry.equals(other.retry()))
            throw conflict(queue, "two subscriptions set different retries. Set them in one place.");
        if (breaker != null && other.breaker() != null && !breaker.equals(other.breaker()))
            throw conflict(queue, "two subscriptions set different circuit breakers. Set it in one place.");
        return new ConsumerSettings(
                concurrency == null && other.concurrency() == null ? null : Math.min(threads(), other.threads()),
                lowerRate(perSecond, other.perSecond()),
                shorter(ageBudget, other.ageBudget()),
                shorter(timeout, other.timeout()),
                once || other.once(),
                Math.min(batch, other.batch()),
                retry == null ? other.retry() : retry,
                stricter(ordering, other.ordering()),
                breaker == null ? other.breaker() : breaker,
                bare.and(other.bare(), queue),
                false,
                onPlatformThreads || other.onPlatformThreads());
    }

    boolean asksForOrder() {
        return ordering != null && ordering != Ordering.NONE;
    }

    private static @Nullable Ordering stricter(@Nullable Ordering one, @Nullable Ordering other) {
        if (one == null || other == null) return one == null ? other : one;
        return one.compareTo(other) > 0 ? one : other;
    }

    private static int lowerRate(int one, int other) {
        return one == 0 || other == 0 ? Math.max(one, other) : Math.min(one, other);
    }

    private static @Nullable Duration shorter(@Nullable Duration one, @Nullable Duration other) {
        if (one == null || other == null) return one == null ? other : one;
        return one.compareTo(other) < 0 ? one : other;
    }

    private static ConfigurationException conflict(String queue, String why) {
        return new ConfigurationException("Subscription " + queue + ": " + why);
    }
}
