package dev.tidings.internal.store;

import dev.tidings.internal.text.KeyPattern;
import dev.tidings.spi.Topology;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The way of one type into a queue.
 *
 * @param type empty for a pattern
 * @param exchange empty, as is the key, for a type that goes straight to the queue
 */
public record Route(String queue, String type, String exchange, String key) {

    /** Returns whether both get some message of the same type. */
    public boolean overlaps(Route other) {
        return type.equals(other.type) && sharesKeysWith(other);
    }

    public boolean sharesKeysWith(Route other) {
        return exchange.equals(other.exchange) && new KeyPattern(key).overlaps(other.key);
    }

    public boolean takes(String ofExchange, String routingKey) {
        return exchange.equals(ofExchange) && new KeyPattern(key).matches(routingKey);
    }

    public boolean isOn(String name) {
        return queue.equals(name);
    }

    /** Returns the type or the pattern, for people. */
    public String what() {
        return type.isEmpty() ? key + " on " + exchange : type;
    }

    public static Set<Topology.Binding> bindingsOf(Stream<Route> routes) {
        return routes.filter(each -> !each.exchange.isEmpty())
                .map(each -> new Topology.Binding(each.exchange, each.key, each.queue))
                .collect(Collectors.toCollection(HashSet::new));
    }

    public static Set<String> queuesOf(Collection<Route> routes) {
        return routes.stream().map(Route::queue).collect(Collectors.toCollection(TreeSet::new));
    }
}
