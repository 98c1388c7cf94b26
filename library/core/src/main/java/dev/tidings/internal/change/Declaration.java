package dev.tidings.internal.change;

import static java.util.Objects.requireNonNull;

import dev.tidings.Subscription;
import dev.tidings.internal.consumer.QueueIdentity;
import dev.tidings.internal.consumer.QueueSubscription;
import dev.tidings.spi.store.ServiceRecords;
import java.net.URI;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The lasting queues of this version of a service. Immutable. */
public record Declaration(
        String source,
        String transport,
        Map<String, Queue> queues,
        Set<Route> routes,
        Set<QueueIdentity.Origin> files) {

    /**
     * @param formerly as in {@link QueueIdentity}
     * @param origins the files that spell its name, each with a test for other names
     */
    public record Queue(
            @Nullable String saga,
            boolean isOnce,
            @Nullable Set<String> formerly,
            Map<String, Predicate<String>> origins) {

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
        var files = new HashMap<QueueIdentity.Origin, Predicate<String>>();
        for (int i = 0; i < subscriptions.size(); i++) {
            var subscription = QueueSubscription.from(subscriptions.get(i));
            var queue = described.get(i);
            if (!queue.isLasting()) continue;
            var origins = new HashMap<String, Predicate<String>>();
            for (var origin : subscription.identity().origins()) {
                var spelling = files.computeIfAbsent(origin, QueueIdentity.Origin::spelling);
                if (spelling.test(queue.name())) origins.put(origin.path(), spelling);
            }
            queues.put(
                    queue.name(),
                    new Queue(
                            queue.saga(),
                            subscription.isOnce(),
                            subscription.identity().formerly(),
                            origins));
            for (var each : queue.bindings())
                routes.add(new Route(queue.name(), each.type(), each.exchange(), each.routingKey()));
        }
        return new Declaration(source.toString(), transport, queues, routes, files.keySet());
    }

    Queue queueOf(Route route) {
        return requireNonNull(queues.get(route.queue()));
    }

    /** Returns whether this version still has a file that spells a name. It reads the class path. */
    boolean spells(String path, String name) {
        return files.stream()
                .map(each -> new QueueIdentity.Origin(path, each.loader()))
                .distinct()
                .anyMatch(file -> file.spelling().test(name));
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
