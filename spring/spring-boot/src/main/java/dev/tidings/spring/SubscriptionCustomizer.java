package dev.tidings.spring;

import dev.tidings.Subscription;

/**
 * A bean that changes the application's subscriptions, including those of {@link Subscribe} methods: for retries,
 * ordering or a circuit breaker. Each such bean is called for every subscription, in
 * {@link org.springframework.core.annotation.Order order}. Properties below {@code tidings.subscriptions} apply
 * afterwards.
 */
@FunctionalInterface
public interface SubscriptionCustomizer {

    /** Returns the changed subscription, or the same one. The queue must stay the same. */
    Subscription customize(Subscription subscription);
}
