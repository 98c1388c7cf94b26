package dev.tidings.internal.change;

import dev.tidings.internal.store.Route;
import dev.tidings.internal.store.ServicePast.Recorded;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the queue for each message of a former queue. That is the former queue itself for the types that stay there.
 *
 * @param routes those that stay come first
 * @param fallback gets the messages that no route explains, such as those of a binding that a person has made
 * @param parts the queues that do only a part of a former handler's work
 */
record Heirs(String former, List<Route> routes, String fallback, Set<String> parts) {

    static Heirs of(String former, Differences differences) {
        var declared = differences.declared();
        var staying = Stream.concat(
                        declared.routes().stream(),
                        differences.past().routes().stream().map(Recorded::route))
                .filter(each -> each.isOn(former) && !differences.isInherited(each));
        var heirs = declared.routes().stream()
                .filter(each -> !each.isOn(former)
                        && differences.links().relativesOf(each).contains(former))
                .toList();
        if (heirs.isEmpty() && !declared.has(former)) // the links have expired
        heirs = declared.routes().stream()
                .filter(each -> declared.queueOf(each).formerQueues().contains(former))
                .toList();
        boolean keepsRest = declared.has(former)
                || heirs.isEmpty()
                || differences.past().queues().dropped().contains(former);
        return new Heirs(
                former,
                Stream.concat(staying, heirs.stream()).toList(),
                keepsRest ? former : heirs.getFirst().queue(),
                Route.queuesOf(heirs.stream()
                        .filter(each ->
                                differences.links().splitOf(each).origins().contains(former))
                        .toList()));
    }

    /** Returns several queues if the message's handler was split. */
    List<String> queuesFor(@Nullable String type, String exchange, String routingKey) {
        var best = queueFor(type, exchange, routingKey);
        if (!parts.contains(best)) return List.of(best);
        var fits = new HashMap<String, Integer>();
        for (var route : routes) fits.merge(route.queue(), fitOf(route, type, exchange, routingKey), Math::max);
        return parts.stream()
                .filter(each -> each.equals(best)
                        || (fits.getOrDefault(each, 0) > 1 && Objects.equals(fits.get(each), fits.get(best))))
                .toList();
    }

    /** The type counts more than the routing key. Bare messages have only the key. */
    String queueFor(@Nullable String type, String exchange, String routingKey) {
        var best = fallback;
        int highest = 0;
        for (var route : routes) {
            int fit = fitOf(route, type, exchange, routingKey);
            if (fit > highest) best = route.queue();
            highest = Math.max(fit, highest);
        }
        return best;
    }

    /** The record of another program has its topic in place of a routing key. */
    private static int fitOf(Route route, @Nullable String type, String exchange, String routingKey) {
        boolean hasType = route.type().equals(type);
        boolean hasExchange = route.exchange().equals(exchange) && (hasType || routingKey.equals(exchange));
        return (hasType ? 4 : 0) + (route.takes(exchange, routingKey) ? 2 : 0) + (hasExchange ? 1 : 0);
    }
}
