package dev.tidings.internal.change;

import dev.tidings.Subscription;
import dev.tidings.Trouble;
import dev.tidings.internal.store.Route;
import dev.tidings.internal.store.ServicePast.Recorded;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.trouble.TroubleKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The troubles among the {@link Differences}. It logs each when it appears. One thread updates it; any may read it. */
final class ChangeTroubles {
    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final FormerQueues queues;
    private volatile List<Trouble> current = List.of();

    ChangeTroubles(FormerQueues queues) {
        this.queues = queues;
    }

    List<Trouble> current() {
        return current;
    }

    /** Replaces the reports of queues that wait for a move. */
    void waiting(Set<String> names, String why) {
        replace(
                true,
                names.stream()
                        .map(each -> TroubleKind.QUEUE_MOVING.at(each, 1, why))
                        .toList());
    }

    /** Replaces the reports of leftovers. */
    void update(Differences differences) {
        var all = new ArrayList<Trouble>();
        differences.leftovers().stream()
                .filter(each -> matters(each, differences))
                .map(Recorded::route)
                .collect(Collectors.groupingBy(Route::queue, TreeMap::new, Collectors.toList()))
                .forEach((queue, routes) -> all.add(
                        differences.declared().has(queue)
                                ? TroubleKind.BINDING_LEFT.at(
                                        queue, routes.size(), ChangeTexts.leftBindings(queue, routes))
                                : TroubleKind.QUEUE_LEFT.at(queue, 1, ChangeTexts.leftQueue(queue))));
        replace(false, all);
    }

    /** Returns whether a route is still read or holds messages. */
    boolean isAtWork(Recorded recorded, Differences differences) {
        var route = recorded.route();
        return recorded.isUsed()
                || differences.past().hasStored(route.queue(), route.type())
                || queues.hasMessages(route.queue());
    }

    private boolean matters(Recorded leftover, Differences differences) {
        var route = leftover.route();
        var past = differences.past();
        if (!differences.declared().has(route.queue()))
            return !past.isDeclaredByOthers(route.queue()) && isAtWork(leftover, differences);
        var siblings = differences.declared().routes().stream()
                .filter(each -> each.isOn(route.queue()))
                .toList();
        var covering = siblings.stream()
                .filter(each -> each.takes(route.exchange(), route.key()))
                .toList();
        boolean hasHandler = siblings.stream().anyMatch(each -> each.type().equals(route.type()))
                || covering.stream().anyMatch(each -> each.type().isEmpty());
        if (!hasHandler && past.hasStored(route.queue(), route.type())) return true;
        return leftover.isRecent() && covering.isEmpty() && !route.exchange().isEmpty();
    }

    private void replace(boolean areOfMoves, List<Trouble> found) {
        for (var each : found)
            if (!current.contains(each))
                log.warn("{}, queue={}: {}", each.code(), each.name(), LogText.of(each.reason()));
        current = Stream.concat(
                        current.stream().filter(each -> TroubleKind.QUEUE_MOVING.is(each) != areOfMoves),
                        found.stream())
                .toList();
    }
}
