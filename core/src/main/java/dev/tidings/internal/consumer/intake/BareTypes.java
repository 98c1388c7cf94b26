package dev.tidings.internal.consumer.intake;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.consumer.intake.Lookup.Kind;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The types of one queue, by the values with which other programs name them. Immutable. */
final class BareTypes {

    private final Lookup lookup;

    /** A value that is no routing key has an empty exchange here. */
    private final Map<Route, String> names = new HashMap<>();

    private final List<MessageType> eventClasses;

    /** @throws ConfigurationException if one value names two types */
    BareTypes(String queue, Lookup lookup, MessageTypes types) {
        this.lookup = lookup;
        this.eventClasses =
                types.all().stream().filter(MessageType::isEventClass).toList();
        for (var type : types.all()) {
            if (lookup.kind() == Kind.ROUTING_KEY) {
                add(queue, new Route(type.exchange(), type.routingKey()), type);
                // The default exchange routes by the name of the queue.
                if (type.routingKey().equals(queue)) add(queue, new Route("", queue), type);
            } else if (lookup.kind() != Kind.CONSTANT) {
                var declared = type.headers().get(lookup.name());
                if (declared != null) add(queue, new Route("", declared), type);
            }
        }
    }

    private void add(String queue, Route route, MessageType type) {
        var other = names.put(route, type.name());
        if (other != null && !other.equals(type.name()))
            throw new ConfigurationException("Subscription " + queue + ": " + lookup + " cannot tell " + other
                    + " from " + type.name() + ", because both have the value " + route.key()
                    + ". Change one, or take the type from another place.");
    }

    /** Returns the values that the types declare. */
    List<String> values() {
        return names.keySet().stream().map(Route::key).toList();
    }

    /** Returns the name of the type that declares this value. Otherwise the value itself is the name. */
    String nameOf(String value, IncomingMessage message) {
        var route = lookup.kind() == Kind.ROUTING_KEY ? Route.of(message) : new Route("", value);
        var exact = names.get(route);
        if (exact != null) return exact;
        if (lookup.kind() != Kind.ROUTING_KEY)
            return lookup.name().equals(BinaryHeaders.TYPE_ID) ? bySimpleName(value) : value;
        var matching = names.entrySet().stream()
                .filter(each -> each.getKey().exchange().equals(route.exchange())
                        && new KeyPattern(each.getKey().key()).matches(route.key()))
                .toList();
        return matching.size() == 1 ? matching.getFirst().getValue() : value;
    }

    /**
     * Returns the only type of a topic, for a record that has the topic instead of a routing key.
     *
     * @throws InvalidMessageException if the topic has several types
     */
    String nameOnTopic(Route route) {
        var all = names.entrySet().stream()
                .filter(each -> each.getKey().exchange().equals(route.exchange()))
                .map(Map.Entry::getValue)
                .filter(name -> !name.equals(ForeignRecords.TOMBSTONE_TYPE))
                .sorted()
                .toList();
        if (all.size() > 1)
            throw new InvalidMessageException(
                    Reason.INVALID_ENVELOPE,
                    "the record has no routing key, and its topic has the types " + all
                            + ". Take the type from a header or a field, with typeFrom(…) or the property type-from");
        return all.isEmpty() ? route.key() : all.getFirst();
    }

    /** Services often have copies of a class, each in its own package. */
    private String bySimpleName(String className) {
        var simple = className.substring(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1);
        var same = eventClasses.stream()
                .filter(each -> each.javaClass().getSimpleName().equals(simple))
                .toList();
        return same.size() == 1 ? same.getFirst().name() : className;
    }
}
