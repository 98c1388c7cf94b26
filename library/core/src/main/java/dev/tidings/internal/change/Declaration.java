package dev.tidings.internal.change;

import static java.util.Objects.requireNonNull;

import dev.tidings.Subscription;
import dev.tidings.internal.store.Route;
import dev.tidings.internal.store.ServiceRecords;
import dev.tidings.internal.subscription.QueueIdentity;
import dev.tidings.internal.subscription.QueueSubscription;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The lasting queues of this version of a service. Immutable. */
public record Declaration(String source, String transport, Map<String, Queue> queues, Set<Route> routes) {

    /** The components {@code formerly} and {@code origins} are those of {@link QueueIdentity}. */
    public record Queue(
            @Nullable String saga, boolean isOnce, @Nullable Set<String> formerly, Set<QueueIdentity.Origin> origins) {

        Set<String> originPaths() {
            return origins.stream().map(QueueIdentity.Origin::path).collect(Collectors.toSet());
        }

        Set<String> formerQueues() {
            return formerly == null ? Set.of() : formerly;
        }

        boolean mayBeRenamed() {
            return saga == null && (formerly == null || !formerly.isEmpty());
        }
    }

    /** @param described in the order of the subscriptions */
    public static Declaration of(
            URI source, String transport, List<Subscription> subscriptions, List<ServiceRecords.Queue> described) {
        var queues = new TreeMap<String, Queue>();
        var routes = new LinkedHashSet<Route>();
        for (int i = 0; i < subscriptions.size(); i++) {
            var subscription = QueueSubscription.from(subscriptions.get(i));
            var queue = described.get(i);
            if (!queue.isLasting()) continue;
            queues.put(
                    queue.name(),
                    new Queue(
                            queue.saga(),
                            subscription.isOnce(),
                            subscription.identity().formerly(),
                            subscription.identity().origins()));
            for (var each : queue.bindings())
                routes.add(new Route(queue.name(), each.type(), each.exchange(), each.routingKey()));
        }
        return new Declaration(source.toString(), transport, queues, routes);
    }

    Queue queueOf(Route route) {
        return requireNonNull(queues.get(route.queue()));
    }

    /** Returns whether the program still names a queue in one of these classes, although this instance may lack it. */
    boolean hasLiteral(Set<String> paths, String name) {
        return queues.values().stream()
                .flatMap(queue -> queue.origins().stream())
                .map(QueueIdentity.Origin::literals)
                .distinct()
                .anyMatch(literals -> paths.stream().anyMatch(path -> literals.test(path, name)));
    }

    boolean has(String queue) {
        return queues.containsKey(queue);
    }

    Set<String> queuesWhere(Predicate<Queue> test) {
        var names = new TreeMap<>(queues);
        names.values().removeIf(test.negate());
        return names.keySet();
    }

    /** Returns the queues that name a former one. */
    Set<String> heirs() {
        return queuesWhere(queue -> !queue.formerQueues().isEmpty());
    }
}
