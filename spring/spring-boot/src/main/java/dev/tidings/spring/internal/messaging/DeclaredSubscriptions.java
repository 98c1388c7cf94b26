package dev.tidings.spring.internal.messaging;

import dev.tidings.BatchHandler;
import dev.tidings.ConfigurationException;
import dev.tidings.MessageHandler;
import dev.tidings.RawData;
import dev.tidings.Subscription;
import dev.tidings.internal.subscription.HandlerKey;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spring.MessagesMissed;
import dev.tidings.spring.SubscriptionCustomizer;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.SubscriptionSettings;
import dev.tidings.spring.internal.transaction.TransactionalPublisher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;

/** The subscriptions to each queue, merged from {@code Subscribe} methods, beans and properties. */
public final class DeclaredSubscriptions {

    private final Map<String, Subscription> byQueue = new LinkedHashMap<>();
    private final Map<String, Integer> concurrency = new HashMap<>();
    private final Map<QueueAndRecord, Map<String, Object>> handledBy = new HashMap<>(); // then by exchange
    private final Map<QueueAndRecord, List<String>> boundWith = new HashMap<>();
    private final MessageTypes eventClasses;

    private final int ofListeners;

    /** @param ofListeners the concurrency of Spring's listeners on this transport */
    public DeclaredSubscriptions(MessageTypes eventClasses, int ofListeners) {
        this.ofListeners = ofListeners;
        this.eventClasses = eventClasses;
    }

    public void add(SubscribeMethod method, UnaryOperator<String> placeholders, ApplicationEventPublisher events) {
        var annotation = method.annotation();
        var queue = queueOf(method, placeholders.apply(annotation.queue()));
        if (annotation.formerly().length > 0)
            queue = queue.formerly(Stream.of(annotation.formerly())
                    .map(placeholders)
                    .filter(each -> !each.isEmpty())
                    .toArray(String[]::new));
        if (annotation.broadcast()) queue = queue.broadcast(new Announcement(events, queue.queue()));
        if (method.type() == RawData.class || method.isSink()) {
            addPatterns(queue, method, placeholders);
        } else {
            addType(queue, method, placeholders);
        }
        if (annotation.concurrency() != 0) lowerConcurrency(queue.queue(), annotation.concurrency());
    }

    private void addType(Subscription queue, SubscribeMethod method, UnaryOperator<String> placeholders) {
        method.requireDeclared(eventClasses);
        var routingKeys = Stream.of(method.annotation().routingKeys())
                .map(placeholders)
                .sorted()
                .toList();
        var named = Stream.of(method.annotation().exchange())
                .map(each -> new HandlerKey(method.type(), placeholders.apply(each)))
                .distinct()
                .toList();
        for (var key : named.isEmpty() ? List.of(new HandlerKey(method.type(), null)) : named) {
            claim(queue.queue(), key, method);
            put(on(queue, key.exchange(), method.type(), method)
                    .routingKeys(method.type(), routingKeys.toArray(String[]::new)));
        }
        for (var known : eventClasses.resolve(List.of(method.type())).all()) {
            var others = boundWith.put(new QueueAndRecord(queue.queue(), known.javaClass()), routingKeys);
            if (others != null && !others.equals(routingKeys))
                throw new ConfigurationException("@Subscribe method " + method + " has the routingKeys " + routingKeys
                        + ", but another method for " + known.name() + " has " + others
                        + ". Use the same keys, or give the newer one a queue of its own.");
        }
    }

    @SuppressWarnings("unchecked") // the method takes RawData
    private void addPatterns(Subscription queue, SubscribeMethod method, UnaryOperator<String> placeholders) {
        var handler = method.isSink() ? null : (MessageHandler<RawData>) (MessageHandler<?>) method.handler();
        var pattern = placeholders.apply(method.annotation().pattern());
        try {
            for (var exchange : method.annotation().exchange())
                put(
                        handler == null
                                ? queue.forward(placeholders.apply(exchange), pattern, method::send)
                                : queue.onPattern(placeholders.apply(exchange), pattern, handler));
        } catch (ConfigurationException e) {
            throw new ConfigurationException("@Subscribe method " + method + ": " + e.getMessage(), e);
        }
    }

    /** @param beanName names the bean in the error if another handler takes the same type */
    public void add(Subscription subscription, String beanName) {
        for (var key : QueueSubscription.from(subscription).handlerKeys())
            claim(subscription.queue(), key, "the Subscription bean '" + beanName + "'");
        put(subscription);
        if (QueueSubscription.from(subscription).hasConcurrency())
            lowerConcurrency(subscription.queue(), subscription.concurrency());
    }

    public void addForwarder(Subscription ofProperties) {
        put(ofProperties);
    }

    /** @throws InvalidPropertyException if a setting names a queue without a subscription */
    public Collection<Subscription> with(List<SubscriptionCustomizer> customizers, SubscriptionSettings settings) {
        var complete = new ArrayList<Subscription>();
        for (var subscription : byQueue.values()) complete.add(customized(complete(subscription), customizers));
        return settings.appliedTo(complete).stream()
                .map(each -> wasListener(each) ? each.concurrency(ofListeners) : each)
                .toList();
    }

    /** A subscription with {@code type-from} reads other programs. Its handlers may rely on the threads of a listener. */
    private static boolean wasListener(Subscription subscription) {
        var queue = QueueSubscription.from(subscription);
        return queue.bareRules().type() != null && !queue.hasConcurrency();
    }

    private static Subscription customized(Subscription subscription, List<SubscriptionCustomizer> customizers) {
        var customized = subscription;
        for (var customizer : customizers) customized = customizer.customize(customized);
        if (!customized.queue().equals(subscription.queue()))
            throw new ConfigurationException("A SubscriptionCustomizer returned a subscription to " + customized.queue()
                    + " instead of one to " + subscription.queue() + ". A customizer must not change the queue.");
        return customized;
    }

    private Subscription complete(Subscription subscription) {
        var bound = QueueSubscription.from(subscription)
                .around(TransactionalPublisher::bindingAround, TransactionalPublisher::bindingAroundLists);
        var asked = concurrency.get(subscription.queue());
        return asked == null ? bound : bound.concurrency(asked);
    }

    private void put(Subscription subscription) {
        byQueue.merge(subscription.queue(), subscription, Subscription::and);
    }

    private void lowerConcurrency(String queue, int asked) {
        concurrency.merge(queue, asked, Math::min);
    }

    /** Compares single records, because a sealed interface and one of its records overlap. */
    private void claim(String queue, HandlerKey key, Object handler) {
        for (var known : eventClasses.resolve(List.of(key.type())).all()) {
            var other = handledBy
                    .computeIfAbsent(new QueueAndRecord(queue, known.javaClass()), any -> new HashMap<>())
                    .put(key.exchangeOf(known), handler);
            if (other != null)
                throw new ConfigurationException(
                        known.javaClass().getName() + " is handled twice on queue " + queue + ": by " + other
                                + " and by " + handler + ". Remove one, or give the newer one a queue of its own.");
        }
    }

    private static Subscription queueOf(SubscribeMethod method, String queue) {
        try {
            var subscription = QueueSubscription.of(queue);
            if (queue.equals(method.annotation().queue()))
                subscription = subscription.namedIn(QueueLiterals.originOf(method.declaringClass()));
            int asked = method.annotation().concurrency();
            return asked == 0 ? subscription : subscription.concurrency(asked);
        } catch (ConfigurationException e) {
            throw new ConfigurationException("@Subscribe method " + method + ": " + e.getMessage(), e);
        }
    }

    @SuppressWarnings("unchecked") // the pipeline passes a handler only the type that it is registered for
    private static <T> Subscription on(
            Subscription subscription, @Nullable String exchange, Class<T> type, SubscribeMethod method) {
        var handler = method.handler();
        if (exchange != null)
            return method.takesList()
                    ? subscription.onBatch(exchange, type, (BatchHandler<T>) handler)
                    : subscription.on(exchange, type, (MessageHandler<T>) handler);
        return method.takesList()
                ? subscription.onBatch(type, (BatchHandler<T>) handler)
                : subscription.on(type, (MessageHandler<T>) handler);
    }

    /** A record, so that several methods of one queue publish one event. */
    private record Announcement(ApplicationEventPublisher events, String queue) implements Runnable {

        @Override
        public void run() {
            events.publishEvent(new MessagesMissed(queue));
        }
    }

    private record QueueAndRecord(String queue, Class<?> record) {}
}
