package dev.tidings.internal.route;

import dev.tidings.Publisher;
import dev.tidings.internal.broker.Routing;
import dev.tidings.internal.broker.Routing.Reach;
import dev.tidings.internal.publish.ReplyAddress;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.RouteRecords;
import dev.tidings.internal.store.RouteRecords.Address;
import dev.tidings.internal.store.RouteRecords.News;
import dev.tidings.internal.store.RouteRecords.Unrouted;
import dev.tidings.internal.store.ServiceRecords;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.PublishOutcome;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes whether events reach a queue. It keeps those that reach none although their route has reached one before, and
 * counts the others (ADR 47). A route costs a statement only when its state changes. Thread-safe.
 */
public final class RouteWatch {

    private static final Logger log = LoggerFactory.getLogger(Publisher.class);

    private final @Nullable RouteRecords records;
    private final Routing routing;
    private final Environment environment;
    private final Map<Address, RouteState> routes = new ConcurrentHashMap<>();
    private final Map<String, Integer> keysOfType = new ConcurrentHashMap<>();
    private final Set<String> loggedTypes = ConcurrentHashMap.newKeySet();
    private final Set<Address> dropped = ConcurrentHashMap.newKeySet();
    private volatile List<ServiceRecords.Binding> ownBroadcasts = List.of();
    private volatile Set<Address> onlyRoutes = Set.of();
    private volatile Runnable whenNews = () -> {};

    /** @param records null if no store keeps them. Such events are then only logged */
    public RouteWatch(@Nullable RouteRecords records, Broker broker, Environment environment) {
        this.records = records;
        this.routing = broker.admin().routing();
        this.environment = environment;
    }

    /** Leaves out the events of the service's own broadcasts, whose queues come and go with its instances. */
    public void ignoreBroadcastsAmong(List<ServiceRecords.Queue> queues) {
        ownBroadcasts = queues.stream()
                .filter(queue -> !queue.isLasting())
                .flatMap(queue -> queue.bindings().stream())
                .toList();
    }

    /** If a type has only one route, and the store does not know it, a deployment has changed the route. */
    public void noteOnlyRoutesOf(MessageTypes types) {
        onlyRoutes = types.all().stream()
                .filter(type -> type.isBound() && type.exchanges().size() == 1)
                .map(type -> new Address(type.name(), type.exchange(), type.routingKey()))
                .filter(address -> !address.routingKey().equals(RouteRecords.OTHER_KEYS))
                .collect(Collectors.toUnmodifiableSet());
    }

    void whenNews(Runnable whenNews) {
        this.whenNews = whenNews;
    }

    @Nullable
    RouteRecords records() {
        return records;
    }

    /**
     * Notes a verdict, without blocking. Returns true if the message counts as sent although no queue has taken it. The
     * caller must then pass it to {@link #keep} before it forgets it.
     */
    public boolean isUnrouted(PendingMessage pending, PublishOutcome outcome) {
        var message = pending.message();
        if (pending.mustRoute() || message.exchange().isEmpty() || ReplyAddress.isReply(pending)) return false;
        var reach = outcome instanceof PublishOutcome.Confirmed
                ? routing.reachOf(message.exchange(), message.routingKey())
                : outcome instanceof PublishOutcome.Unroutable ? Reach.NO_QUEUE : Reach.UNKNOWN;
        if (reach == Reach.UNKNOWN || isOwnBroadcast(pending)) return false;
        var route = routeOf(pending);
        if (reach == Reach.QUEUE) {
            if (route.reached()) {
                whenNews.run();
                warnOfEarlierOnes(route.address);
            }
            return false;
        }
        if (records != null && !route.drops(environment.nanoTime())) return true;
        if (records == null && route.hasReached())
            warn(route, "dropped. To prevent that, set subscribers = REQUIRED on the event");
        else if (records == null) logFirst(route);
        route.missed();
        return false;
    }

    private boolean isOwnBroadcast(PendingMessage pending) {
        var message = pending.message();
        for (var each : ownBroadcasts)
            if (each.exchange().equals(message.exchange())
                    && new KeyPattern(each.routingKey()).matches(message.routingKey())) return true;
        return false;
    }

    private RouteState routeOf(PendingMessage pending) {
        var message = pending.message();
        var type = String.valueOf(message.properties().type());
        var address = new Address(type, message.exchange(), message.routingKey());
        var known = routes.get(address);
        if (known != null) return known;
        boolean hasRoom = keysOfType.getOrDefault(type, 0) < RouteRecords.MOST_KEYS;
        if (hasRoom) keysOfType.merge(type, 1, Integer::sum);
        return routes.computeIfAbsent(
                hasRoom ? address : new Address(type, message.exchange(), RouteRecords.OTHER_KEYS), RouteState::new);
    }

    /** Stores those of the events whose route has reached a queue before. The caller repeats it after a failure. */
    public void keep(List<PendingMessage> events) throws SQLException {
        if (records == null || events.isEmpty()) return;
        routing.refresh();
        var missed = new ArrayList<Unrouted>();
        var asked = new HashSet<RouteState>();
        for (var event : events) {
            var route = routeOf(event);
            if (isInLogOfNewQueue(event)) {
                route.reached();
                continue;
            }
            boolean isFirst = asked.add(route);
            if (isFirst && !route.hasReached() && onlyRoutes.contains(route.address)) records.inherit(route.address);
            route.missed();
            missed.add(new Unrouted(route.address, event));
        }
        var kept = report(asked);
        missed.removeIf(each -> !kept.contains(each.address()));
        if (!missed.isEmpty()) records.keep(missed);
        for (var route : asked)
            if (kept.contains(route.address)) warn(route, "kept for seven days: see tidings unrouted list");
            else if (!route.hasReached()) logFirst(route);
    }

    /** The instance may have had an old copy of a log's bindings. */
    private boolean isInLogOfNewQueue(PendingMessage event) {
        var message = event.message();
        return routing.isLog() && routing.reachOf(message.exchange(), message.routingKey()) != Reach.NO_QUEUE;
    }

    /** Tells the store all news, and returns the addresses whose events it keeps. */
    Set<Address> report(Set<RouteState> asked) throws SQLException {
        var told = new LinkedHashMap<RouteState, News>();
        for (var route : routes.values()) {
            var news = route.take(asked.contains(route));
            if (news != null) told.put(route, news);
        }
        var kept = new HashSet<Address>();
        if (records == null || told.isEmpty()) return kept;
        // The store judges a new key by the others of its type, so it must know those first.
        var order = new ArrayList<>(told.keySet());
        order.sort((one, other) -> Boolean.compare(other.hasReached(), one.hasReached()));
        try {
            var answers = records.report(order.stream().map(told::get).toList());
            for (int i = 0; i < order.size(); i++) {
                order.get(i).answered(answers.get(i), environment.nanoTime());
                if (answers.get(i)) kept.add(order.get(i).address);
            }
            return kept;
        } catch (SQLException | RuntimeException e) {
            told.forEach(RouteState::notTold);
            throw e;
        }
    }

    /** Returns a sentence about a further cause of a missing queue, after a space; usually nothing. */
    public String advice() {
        return routing.advice().isEmpty() ? "" : " " + routing.advice();
    }

    void renew() {
        routes.values().forEach(RouteState::renew);
    }

    private static void warn(RouteState route, String fate) {
        var address = route.address;
        if (route.mustLog())
            log.warn(
                    "event reaches no queue any more, type={} exchange={} key={}; such events are {}",
                    address.type(),
                    address.exchange(),
                    LogText.of(address.routingKey()),
                    fate);
    }

    /** At a first deployment, the publisher often starts before its subscriber. */
    private void warnOfEarlierOnes(Address address) {
        if (dropped.remove(address))
            log.warn(
                    "type has a subscriber now, but its earlier events were dropped, type={}; tidings unrouted list counts"
                            + " them. To let such events wait, set subscribers = REQUIRED on the event",
                    address.type());
    }

    /** That is no error, but often a forgotten handler. A log often has only readers without Tidings. */
    private void logFirst(RouteState route) {
        var address = route.address;
        if (!routing.isLog() && !address.routingKey().equals(RouteRecords.OTHER_KEYS)) dropped.add(address);
        if (!routing.isLog() && loggedTypes.add(address.type()))
            log.info(
                    "event reached no queue, type={} exchange={}; such events are dropped until a subscriber has"
                            + " started.{} Later ones are not logged",
                    address.type(),
                    address.exchange(),
                    advice());
    }
}
