package dev.tidings.internal.publish;

import dev.tidings.Publisher;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the routing key of each message, so that it reaches the queues that are bound for its type. Thread-safe. */
final class RoutingKeys {

    private static final Logger log = LoggerFactory.getLogger(Publisher.class);

    /** A record leaves this set with its warning. */
    private final Set<MessageType> withPattern = ConcurrentHashMap.newKeySet();

    RoutingKeys(MessageTypes types) {
        for (var type : types.all()) if (new KeyPattern(type.routingKey()).hasWildcard()) withPattern.add(type);
    }

    /** @param chosen null for the key of the type */
    String of(MessageType type, @Nullable String chosen) {
        if (chosen == null) {
            if (withPattern.contains(type)) reportMissingKey(type);
            return type.routingKey();
        }
        if (new KeyPattern(type.routingKey()).matches(chosen)) return chosen;
        throw new IllegalArgumentException(
                type.name() + ": the routing key '" + chosen + "' does not match '" + type.routingKey()
                        + "', which subscribers bind. Declare the type with a pattern for all its keys, such as order.* or #");
    }

    /** Released programs may publish a record with its pattern as the key, which reaches queues with the same pattern. */
    private void reportMissingKey(MessageType type) {
        if (type.isEventClass())
            throw new IllegalArgumentException(type.name() + ": its routing key " + type.routingKey()
                    + " is a pattern. Set the key of this message: PublishOptions.none().routingKey(…)");
        if (withPattern.remove(type))
            log.warn(
                    "published with a pattern as its routing key, type={} key={}; set PublishOptions.routingKey",
                    type.name(),
                    type.routingKey());
    }
}
