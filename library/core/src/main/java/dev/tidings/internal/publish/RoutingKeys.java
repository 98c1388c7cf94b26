package dev.tidings.internal.publish;

import dev.tidings.internal.text.KeyPattern;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Chooses the routing key of each message, so that it reaches the queues that are bound for its type. Thread-safe. */
final class RoutingKeys {

    private final Set<MessageType> withPattern = new HashSet<>();

    RoutingKeys(MessageTypes types) {
        for (var type : types.all()) if (new KeyPattern(type.routingKey()).hasWildcard()) withPattern.add(type);
    }

    /** @param chosen null for the key of the type */
    String of(MessageType type, @Nullable String chosen) {
        if (chosen == null) {
            if (withPattern.contains(type))
                throw new IllegalArgumentException(type.name() + ": its routing key " + type.routingKey()
                        + " is a pattern. Set the key of this message: PublishOptions.none().routingKey(…)");
            return type.routingKey();
        }
        if (new KeyPattern(type.routingKey()).matches(chosen)) return chosen;
        throw new IllegalArgumentException(
                type.name() + ": the routing key '" + chosen + "' does not match '" + type.routingKey()
                        + "', which subscribers bind. Declare the type with a pattern for all its keys, such as order.* or #");
    }
}
