package dev.tidings.internal.subscription;

import dev.tidings.ConfigurationException;
import dev.tidings.Subscription;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.internal.text.Placeholders;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The routing keys with which a queue is bound for its types.
 *
 * @param known has the application's event classes and placeholders
 * @param chosen replace the routing key of a class, or of all types below it
 * @param check refuses the subscription if an inherited type must not be bound
 */
public record TypeBindings(MessageTypes known, Map<Class<?>, List<String>> chosen, Consumer<QueueSubscription> check) {

    static final TypeBindings DEFAULT = new TypeBindings(MessageTypes.of(), Map.of(), any -> {});

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    TypeBindings and(Map<Class<?>, List<String>> more) {
        var both = new HashMap<>(chosen);
        more.forEach((type, keys) -> both.merge(
                type,
                keys,
                (some, others) -> Stream.concat(some.stream(), others.stream()).toList()));
        return new TypeBindings(known, Map.copyOf(both), check);
    }

    TypeBindings knowing(MessageTypes types) {
        return new TypeBindings(types, chosen, check);
    }

    TypeBindings checkedBy(Consumer<QueueSubscription> other) {
        return new TypeBindings(known, chosen, other);
    }

    /** Applies the keys for a parent to its subtype. Returns null if they select none of its messages. */
    @Nullable
    TypeBindings inheriting(MessageType type, Class<?> parent) {
        var keys = chosen.getOrDefault(parent, List.of());
        if (keys.isEmpty() || !type.isBound() || !chosenFor(type).isEmpty()) return this;
        var declared = new KeyPattern(type.routingKey());
        var fitting = keys.stream().filter(declared::overlaps).toList();
        if (fitting.isEmpty()) return null;
        return declared.hasWildcard() ? and(Map.of(type.javaClass(), fitting)) : this;
    }

    /** A class may extend a concrete event only to reuse its fields. */
    void warnOfUnasked(MessageType subtype, Class<?> parent, String queue) {
        if (Modifier.isAbstract(parent.getModifiers()) || chosen.containsKey(parent)) return;
        log.warn(
                "handler also gets a subclass, queue={} parent={} type={}; it skips only the messages that it has caused."
                        + " To get all or none, add a handler for the subclass to this queue, which may be empty. Or, before"
                        + " the queue is bound to the subclass, name the parent's key in routingKeys",
                queue,
                parent.getName(),
                subtype.name());
    }

    /** Returns none for a type that goes straight to a queue. */
    List<String> keysOf(MessageType type) {
        if (!type.isBound()) return List.of();
        var keys = chosenFor(type);
        return keys.isEmpty() ? List.of(type.routingKey()) : keys;
    }

    List<String> chosenFor(MessageType type) {
        var keys = new TreeSet<String>();
        chosen.forEach((root, ofRoot) -> {
            if (known.resolve(List.of(root)).named(type.name()) != null) keys.addAll(ofRoot);
        });
        return List.copyOf(keys);
    }

    /** @throws ConfigurationException if messages cannot reach the subscription */
    public void requireReachable(QueueSubscription subscription) {
        var queue = subscription.queue();
        if (Placeholders.areIn(queue + subscription.patterns() + chosen.values()))
            throw invalid(
                    queue,
                    "its name or a binding has an unresolved placeholder or expression. Pass the value;"
                            + " only @Subscribe resolves ${…}");
        var handled = subscription.types();
        chosen.forEach((root, keys) -> {
            for (var type : known.resolve(List.of(root)).all()) {
                if (handled.named(type.name()) == null)
                    throw invalid(queue, "it has routing keys for " + type.name() + ", but no handler. Add one");
                for (var key : keys) requireMatch(queue, type, key);
            }
        });
        for (var type : handled.all())
            if (!type.isBound() && type.kind() != MessageType.Kind.REPLY) checkQueue(subscription, type);
    }

    private static void requireMatch(String queue, MessageType type, String key) {
        if (!RoutePattern.of(queue, type.exchange(), key)
                .overlaps(new RoutePattern(type.exchange(), type.routingKey())))
            throw invalid(
                    queue,
                    "no message of " + type.name() + " has the routing key " + key + ", because the type declares "
                            + type.routingKey() + ". Declare a pattern for all its keys, such as order.* or #");
    }

    /** Another queue may still get the type, for example as the dead letters of the first. */
    private static void checkQueue(QueueSubscription subscription, MessageType type) {
        if (subscription.isBroadcast())
            throw invalid(
                    subscription.queue(),
                    type.name() + " goes straight to one queue. Give it an exchange for a broadcast");
        if (!new KeyPattern(type.routingKey()).matches(subscription.queue()))
            log.warn(
                    "type goes straight to another queue, {} type={} its-queue={}",
                    subscription.queue(),
                    type.name(),
                    type.routingKey());
    }

    private static ConfigurationException invalid(String queue, String why) {
        return new ConfigurationException("Subscription " + queue + ": " + why + ".");
    }
}
