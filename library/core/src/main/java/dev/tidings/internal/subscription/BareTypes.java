package dev.tidings.internal.subscription;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.subscription.Lookup.Kind;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageType;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The types of one queue, by the values with which other programs name them. Immutable. */
public final class BareTypes {

    private final Lookup lookup;

    /** A value that is no routing key has an empty exchange here. */
    private final Map<Route, String> names = new HashMap<>();

    private final List<MessageType> eventClasses;

    private final Set<String> inherited = new HashSet<>();

    /**
     * @param subtypes have only the handler of a parent. They take no value from a type with a handler of its own
     * @throws ConfigurationException if one value names two types
     */
    public BareTypes(String queue, Lookup lookup, HandledTypes handled, Set<Class<?>> subtypes) {
        var types = handled.types();
        this.lookup = lookup;
        this.eventClasses =
                types.all().stream().filter(MessageType::isEventClass).toList();
        var subtypesLast =
                types.all().stream().sorted(Comparator.comparing(type -> subtypes.contains(type.javaClass())));
        for (var type : subtypesLast.toList()) {
            if (subtypes.contains(type.javaClass())) inherited.add(type.name());
            if (lookup.kind() == Kind.ROUTING_KEY) {
                for (var exchange : handled.exchangesOf(type)) add(queue, new Route(exchange, type.routingKey()), type);
                // The default exchange routes by the name of the queue.
                if (type.routingKey().equals(queue)) add(queue, new Route("", queue), type);
            } else if (lookup.kind() != Kind.CONSTANT) {
                var declared = type.headers().get(lookup.name());
                if (declared != null) add(queue, new Route("", declared), type);
            }
        }
    }

    private void add(String queue, Route route, MessageType type) {
        if (inherited.contains(type.name())
                && ownKeysOn(route.exchange()).anyMatch(new KeyPattern(route.key())::overlaps)) return;
        var other = names.put(route, type.name());
        if (other != null && !other.equals(type.name()))
            throw new ConfigurationException("Subscription " + queue + ": " + lookup + " cannot tell " + other
                    + " from " + type.name() + ", because both have the value " + route.key()
                    + ". Change one, or take the type from another place.");
    }

    private Stream<String> ownKeysOn(String exchange) {
        return names.entrySet().stream()
                .filter(each -> each.getKey().exchange().equals(exchange) && !inherited.contains(each.getValue()))
                .map(each -> each.getKey().key());
    }

    /** Returns the values that the types declare. */
    public List<String> values() {
        return names.keySet().stream().map(Route::key).toList();
    }

    /** Returns the name of the type that declares this value. Otherwise the value itself is the name. */
    public String nameOf(String value, IncomingMessage message) {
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
    public String nameOnTopic(Route route) {
        var all = names.entrySet().stream()
                .filter(each -> each.getKey().exchange().equals(route.exchange()))
                .map(Map.Entry::getValue)
                .filter(name -> !name.equals(BareRules.TOMBSTONE_TYPE))
                .filter(name -> !inherited.contains(name)
                        || ownKeysOn(route.exchange()).findAny().isEmpty())
                .sorted()
                .toList();
        var parent = all.size() > 1 ? codedParentOf(all) : null;
        if (parent != null) return parent;
        if (all.size() > 1)
            throw new InvalidMessageException(
                    Reason.INVALID_ENVELOPE,
                    "the record has no routing key, and its topic has the types " + all
                            + ". Take the type from a header or a field, with typeFrom(…) or the property type-from."
                            + " With a codec, declare a parent of these classes with the routing key #, and handle it");
        return all.isEmpty() ? route.key() : all.getFirst();
    }

    /** Returns the type above all others, if it has a codec. The class of the decoded object then chooses the handler. */
    private @Nullable String codedParentOf(List<String> names) {
        var onTopic = eventClasses.stream()
                .filter(each -> names.contains(each.name()))
                .toList();
        for (var parent : onTopic)
            if (parent.codec() != null
                    && parent.routingKey().equals("#")
                    && onTopic.size() == names.size()
                    && onTopic.stream().allMatch(each -> parent.javaClass().isAssignableFrom(each.javaClass())))
                return parent.name();
        return null;
    }

    /** Services often have copies of a class, each in its own package. */
    private String bySimpleName(String className) {
        for (var each : eventClasses)
            if (!each.headers().containsKey(BinaryHeaders.TYPE_ID)
                    && each.javaClass().getName().equals(className)) return each.name();
        var simple = className.substring(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1);
        var same = eventClasses.stream()
                .filter(each -> each.javaClass().getSimpleName().equals(simple))
                .toList();
        return same.size() == 1 ? same.getFirst().name() : className;
    }
}
