package dev.tidings.internal.store;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The store's record of the services that use it, as one instance has read it.
 *
 * @param transport that of the last instance; empty if it is unknown
 * @param own null if the record lacks the reader
 * @param others the other running instances
 */
public record ServicePast(
        long revision,
        String transport,
        List<Recorded> routes,
        Links links,
        @Nullable Instance own,
        List<Instance> others,
        Queues queues) {

    /**
     * A route that may be bound. The function {@code service_bindings} explains the flags.
     *
     * @param origins the classes that had the queue's name as a literal. Preview 5 also records other files
     * @param renamedFrom empty, unless the route has probably replaced one of that queue without saying so
     */
    public record Recorded(
            Route route,
            String source,
            Set<String> origins,
            String renamedFrom,
            boolean isOfSaga,
            boolean isLeaving,
            boolean isCopied,
            boolean isUsed,
            boolean isWanted,
            boolean isRecent) {}

    /** @param held the queues that it does not read yet */
    public record Instance(String name, String transport, Set<String> queues, Set<String> held, boolean isMoving) {

        public boolean reads(String queue) {
            return queues.contains(queue) && !held.contains(queue);
        }
    }

    /**
     * @param dropped those with a removed binding whose messages are to be discarded
     * @param stored some types of the stored messages, for the queues that a change concerns
     */
    public record Queues(Set<String> all, Set<String> paused, Set<String> dropped, Map<String, Set<String>> stored) {}

    /** Returns the records of a route's messages on its own queue. */
    public Stream<Recorded> recordsOf(Route route) {
        return routes.stream()
                .filter(each -> each.route().isOn(route.queue()) && each.route().overlaps(route));
    }

    public boolean isNew(Route route) {
        return recordsOf(route).findAny().isEmpty();
    }

    public boolean hasStored(String queue, String type) {
        return queues.stored().getOrDefault(queue, Set.of()).contains(type);
    }

    public boolean isDeclaredByOthers(String queue) {
        return others.stream().anyMatch(each -> each.queues().contains(queue));
    }
}
