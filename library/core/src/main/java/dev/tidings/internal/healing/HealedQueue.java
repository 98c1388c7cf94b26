package dev.tidings.internal.healing;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.internal.broker.Routing;
import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.internal.cursor.Start;
import dev.tidings.internal.store.ServiceRecords;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.text.KeyPattern;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A lasting queue as this version declares it.
 *
 * @param starts its bindings, none of them begun
 * @param formerly the queues whose work it continues
 */
record HealedQueue(QueueCursors.Role role, List<Start> starts, Set<String> formerly) {

    static HealedQueue of(QueueSubscription subscription, ServiceRecords.Queue described, boolean serviceHeals) {
        var starts = new LinkedHashSet<Start>();
        for (var each : described.bindings()) starts.add(Start.pending(each.exchange(), each.routingKey()));
        starts.add(Start.pending("", "")); // any queue can accept a foreign message
        return new HealedQueue(
                new QueueCursors.Role(described.name(), described.saga(), whyNot(subscription, serviceHeals)),
                List.copyOf(starts),
                requireNonNullElse(subscription.identity().formerly(), Set.of()));
    }

    private static String whyNot(QueueSubscription subscription, boolean serviceHeals) {
        if (!serviceHeals || !subscription.identity().heals()) return "its healing is turned off";
        if (subscription.identity().isShared()) return "other stores read it";
        if (subscription.bareRules().isAlways()) return "it is always-bare";
        return subscription.isOnce() || subscription.isOwn() ? "" : "it is at-least-once";
    }

    String name() {
        return role.queue();
    }

    boolean heals() {
        return role.whyNot().isEmpty();
    }

    /**
     * Returns the bindings whose messages the broker should bring. A compacted topic drops old values on purpose. And
     * whoever binds a queue by hand may have chosen fewer keys than a wildcard matches.
     */
    List<String> asksFor(Routing routing) {
        return starts.stream()
                .filter(each -> heals() && !routing.mayDrop(each.exchange()))
                .filter(each -> routing.binds(name()) || !new KeyPattern(each.pattern()).hasWildcard())
                .map(Start::name)
                .toList();
    }
}
