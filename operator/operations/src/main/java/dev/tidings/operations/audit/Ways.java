package dev.tidings.operations.audit;

import dev.tidings.operations.audit.Way.Broker;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds out whether the broker would have routed an archive's messages to a queue (ADR 49). Equal names are no evidence,
 * because tenants have them too. It counts the brokers that the services have recorded, and messages that have arrived.
 * Not thread-safe.
 */
final class Ways {

    private static final int MOST_ROUTES = 10_000;

    private final List<Subscriber> subscribers;
    private final long mostPages;
    private final Map<List<Object>, Way> ways = new HashMap<>();
    private final Map<List<Object>, Map<List<String>, Way.Arrivals>> arrivals = new HashMap<>();

    /** @param mostPages bounds each search for arrived messages */
    Ways(List<Subscriber> subscribers, long mostPages) {
        this.subscribers = subscribers;
        this.mostPages = mostPages;
    }

    Way between(Archive archive, Subscriber subscriber) throws SQLException {
        var key = List.<Object>of(archive, subscriber);
        var way = ways.get(key);
        if (way != null) return way;
        var broker = brokerOf(archive, subscriber);
        way = broker == Broker.OTHER
                ? Way.OTHER
                : new Way(broker, subscriber.isBoundByOthers() ? arrivals(archive, subscriber) : Map.of());
        ways.put(key, way);
        return way;
    }

    private Broker brokerOf(Archive archive, Subscriber subscriber) throws SQLException {
        if (archive.service().equals(subscriber.service())) return Broker.SAME;
        var from = archive.places();
        var own = subscriber.places();
        // A broker has only one queue of a name.
        var namesakes = subscribers.stream()
                .filter(each -> !each.equals(subscriber) && each.queue().equals(subscriber.queue()))
                .filter(each -> !from.surelyDiffer(each.places()))
                .toList();
        if (from.haveParted(own) && !from.surelyDiffer(own))
            return namesakes.stream().anyMatch(each -> from.shareBrokerNow(each.places()))
                    ? Broker.OTHER
                    : Broker.UNKNOWN;
        if (from.shareBroker(own) && namesakes.stream().noneMatch(each -> from.shareBroker(each.places())))
            return Broker.SAME;
        var served = subscriber;
        for (var each : namesakes) if (hasArrivals(archive, each)) served = each;
        if (served.equals(subscriber)) { // a shovel or a mirror may join two brokers
            if (hasArrivals(archive, subscriber)) return Broker.SAME;
            return from.surelyDiffer(own) ? Broker.OTHER : Broker.UNKNOWN;
        }
        if (from.surelyDiffer(own)) return Broker.OTHER;
        if (!hasArrivals(archive, subscriber)) return from.shareBroker(own) ? Broker.UNKNOWN : Broker.OTHER;
        // Both have got its messages, so one database is a copy of the other, or the queue has moved.
        if (from.shareBrokerNow(own) == from.shareBrokerNow(served.places())) return Broker.UNKNOWN;
        return from.shareBrokerNow(own) ? Broker.SAME : Broker.OTHER;
    }

    private boolean hasArrivals(Archive archive, Subscriber subscriber) throws SQLException {
        return !subscriber.hasAcceptedFrom(archive)
                && !arrivals(archive, subscriber).isEmpty();
    }

    /** Ends with the first page that has one, unless each route needs its own. */
    private Map<List<String>, Way.Arrivals> arrivals(Archive archive, Subscriber subscriber) throws SQLException {
        var key = List.<Object>of(archive, subscriber);
        var known = arrivals.get(key);
        if (known != null) return known;
        var found = new HashMap<List<String>, Way.Arrivals>();
        var messages = new MergedArchives(List.of(archive), Instant.EPOCH);
        for (long pages = 0; pages < mostPages && found.size() < MOST_ROUTES; pages++) {
            var page = messages.next();
            var open = page.stream()
                    .filter(each -> subscriber.gets(each.address()))
                    .filter(each -> subscriber.state().knowsBinder() || !found.containsKey(Way.routeOf(each)))
                    .toList();
            var arrived = Set.copyOf(subscriber.arrivedAmong(open));
            for (var each : open) note(found, each, arrived.contains(each));
            if (page.isEmpty() || (!found.isEmpty() && !subscriber.isBoundByOthers())) break;
        }
        arrivals.put(key, found);
        return found;
    }

    private static void note(Map<List<String>, Way.Arrivals> found, Archived message, boolean hasArrived) {
        var time = message.createdAt();
        var before = found.get(Way.routeOf(message));
        if (hasArrived)
            found.put(Way.routeOf(message), new Way.Arrivals(before == null ? time : before.first(), time, null));
        else if (before != null && before.gap() == null)
            found.put(Way.routeOf(message), new Way.Arrivals(before.first(), before.last(), time));
    }
}
