package dev.tidings.internal.consumer.intake;

import static java.util.Objects.requireNonNull;

import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.Routing;
import dev.tidings.internal.cursor.KnownCursors;
import dev.tidings.internal.inbox.LinkedInbox;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.store.EventLink;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.OrderRecords;
import dev.tidings.internal.store.OrderRecords.Binding;
import dev.tidings.internal.store.OrderRecords.Start;
import dev.tidings.internal.store.OrderRecords.Starts;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.spi.Environment;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Finds the event for which a linked event of one queue must wait (ADR 56). Thread-safe. */
public final class Predecessors {

    /** An instance that has frozen with the predecessor loses its connection within this time. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** For a predecessor that probably never comes. It leaves the instances time to report what they hold. */
    private static final Duration SHORT_PATIENCE = Duration.ofSeconds(30);

    /** Two databases may disagree on the time by so many microseconds. */
    private static final long CLOCKS_DIFFER = Duration.ofMinutes(1).toNanos() / 1_000;

    private static final int MOST_ROUTES = 4_096;

    /** Each refused note means that another event has moved a start. */
    private static final int MOST_NOTES = 100;

    private final String queue;
    private final OrderRecords records;
    private final Routing routing;
    private final LinkedInbox inbox;
    private final KnownCursors cursors;
    private final OtherBindings others;
    private final StoreNews news;
    private final Environment environment;

    /** The type of each own binding; empty for a pattern. */
    private final Map<Binding, String> types = new HashMap<>();

    /** The bindings whose pattern is only the default of their type. Somebody else may bind fewer keys. */
    private final Set<Binding> unnamed = new HashSet<>();

    /** It is held while the store answers. The simulation cannot schedule a thread that waits for a monitor. */
    private final Lock changing = new ReentrantLock();

    private volatile @Nullable Known known;
    private volatile Map<String, Set<String>> families = Map.of();
    private volatile boolean isUsed;
    private volatile long refreshedAt;

    /**
     * @param type empty if it is unknown
     * @param isOwed false if the event may never come, although nothing is lost
     */
    public record Predecessor(EventLink.Entry entry, String type, boolean isOwed, Duration patience) {

        /** The inbox finds an id by the time in it without a search. */
        InboxKey keyIn(LinkedInbox inbox, String queue, URI source) {
            var born = TimeOrderedIds.timeOf(entry.id());
            var time =
                    born != null && Duration.between(born, entry.time()).abs().toHours() == 0 ? born : entry.time();
            return new InboxKey(inbox.consumerOf(queue, type), source, entry.id(), time);
        }
    }

    /**
     * @param starts those that count, with what this instance has seen and inherited
     * @param byRoute caches the earliest start that matches an exchange and a routing key
     */
    private record Known(List<Start> starts, Starts stored, Map<Binding, Optional<Start>> byRoute, long version) {

        Known(List<Start> starts, Starts stored) {
            this(
                    starts,
                    stored,
                    new ConcurrentHashMap<>(),
                    Arrays.stream(stored.oldest()).sum());
        }
    }

    public Predecessors(
            QueueSubscription subscription,
            OrderRecords records,
            Routing routing,
            InboxMemory memory,
            KnownCursors cursors) {
        this.inbox = memory.inbox();
        this.cursors = cursors;
        this.environment = memory.environment();
        this.others = new OtherBindings(environment);
        this.news = new StoreNews(environment);
        this.queue = subscription.queue();
        this.records = records;
        this.routing = routing;
        var handled = subscription.handledTypes();
        for (var type : handled.types().all()) {
            if (!type.isBound() && new KeyPattern(type.routingKey()).matches(queue))
                types.put(new Binding("", queue), type.name());
            for (var exchange : handled.exchangesOf(type))
                for (var key : subscription.keysOf(type)) {
                    types.put(new Binding(exchange, key), type.name());
                    if (subscription.bindsWholePattern(type)) unnamed.add(new Binding(exchange, key));
                }
        }
        for (var each : subscription.patterns()) types.putIfAbsent(new Binding(each.exchange(), each.pattern()), "");
    }

    public Set<Binding> bindings() {
        return types.keySet();
    }

    /** Reads the starts again. The binding of another version counts while that version runs. */
    public void refresh() throws SQLException {
        changing.lock();
        try {
            readStarts();
        } finally {
            changing.unlock();
        }
    }

    private void readStarts() throws SQLException {
        long now = environment.nanoTime();
        var stored = records.startsOf(queue);
        var foreign = others.counting(stored.all().stream()
                .filter(each -> !types.containsKey(each.binding()))
                .toList());
        var starts = new HashMap<Binding, Start>();
        var before = known;
        if (before != null)
            for (var each : before.starts()) if (types.containsKey(each.binding())) starts.put(each.binding(), each);
        for (var each : stored.all())
            if (types.containsKey(each.binding()) || foreign.contains(each.binding()))
                starts.merge(
                        each.binding(),
                        each,
                        (old, read) -> old.oldest() < read.oldest() && old.since() >= read.since() ? old : read);
        var linked = inbox.familiesOf(queue);
        inherit(linked, starts);
        known = new Known(List.copyOf(starts.values()), stored);
        families = linked;

        refreshedAt = now;
    }

    /** @param cameAt the time of a delivery; null for a stored message, which can wait for the next regular look */
    void refreshUnlessFresh(@Nullable Long cameAt) throws SQLException {
        if (cameAt != null && cameAt - refreshedAt >= 0) refresh();
    }

    /** Reports that the store has told whether the starts have changed. */
    public void heardFromStore() {
        news.heard();
    }

    /** Returns whether the queue also waits for events that only another version handles. */
    public boolean hasOtherBindings() {
        var now = known;
        return now != null && now.starts().stream().anyMatch(each -> !types.containsKey(each.binding()));
    }

    /** Returns whether the store has the start of a binding that no longer counts. */
    public boolean hasLeftOver() {
        var now = known;
        return now != null
                && now.stored().all().stream()
                        .anyMatch(each -> now.starts().stream()
                                .noneMatch(counting -> counting.binding().equals(each.binding())));
    }

    /** A queue that continues the work of another is owed the same events. */
    private void inherit(Map<String, Set<String>> byType, Map<Binding, Start> starts) throws SQLException {
        for (var former : byType.values().stream()
                .flatMap(Set::stream)
                .filter(each -> !each.equals(queue))
                .distinct()
                .toList())
            for (var old : records.startsOf(former).all()) {
                var type = types.get(old.binding());
                if (type != null
                        && byType.getOrDefault(type, byType.getOrDefault("", Set.of()))
                                .contains(former))
                    starts.computeIfPresent(
                            old.binding(),
                            (binding, own) -> new Start(
                                    binding,
                                    Math.min(own.since(), old.since()),
                                    Math.min(own.oldest(), old.oldest()),
                                    own.isUsed()));
            }
    }

    /** Returns whether a linked event has come since the last call. */
    public boolean takeUse() {
        boolean wasUsed = isUsed;
        isUsed = false;
        return wasUsed;
    }

    /** Returns whether a binding of the queue matches the event. */
    boolean isBound(EventLink.Entry event) {
        return startOf(event) != null;
    }

    /** Returns whether the event was published before the start of its binding, or before the queue was taken over. */
    boolean isOlderThanBinding(EventLink.Entry event) {
        var start = startOf(event);
        return start != null && (event.stamp() < start.since() || isBeforeTakeover(event.stamp()));
    }

    private boolean isBeforeTakeover(long stamp) {
        return cursors.isBeforeTakeover(queue, timeOf(stamp));
    }

    private static Instant timeOf(long stamp) {
        return Instant.EPOCH.plus(stamp, ChronoUnit.MICROS);
    }

    /** Moves the start of a binding back, if it has brought an older event. Call it before that event is handled. */
    void received(EventLink.Entry event) throws SQLException {
        if (!isUsed) isUsed = true;
        if (!inbox.familiesOf(queue).equals(families)) refresh();
        var start = startOf(event);
        if (start == null || event.stamp() >= start.oldest()) return;
        records.received(queue, start.binding(), event.stamp());
        changing.lock();
        try {
            lower(start.binding(), event.stamp());
        } finally {
            changing.unlock();
        }
    }

    private void lower(Binding binding, long stamp) {
        var before = requireNonNull(known);
        var starts = before.starts().stream()
                .map(each -> each.binding().equals(binding)
                        ? new Start(binding, each.since(), Math.min(stamp, each.oldest()), each.isUsed())
                        : each)
                .toList();
        known = new Known(starts, before.stored());
    }

    /** Returns the newest earlier event that the queue may get, or null. */
    @Nullable
    Predecessor of(InboundMessage inbound, EventLink link) {
        if (cursors.isShared(queue)) return null; // the other program may have it, and does not wait either
        var own = link.own();
        for (var entry : link.earlier()) {
            if (entry.id().equals(own.id()) || routing.mayDrop(entry.exchange())) continue;
            var start = startOf(entry);
            if (start == null || (unnamed.contains(start.binding()) && !routing.binds(queue))) {
                if (entry.hasRouteOf(own)) return new Predecessor(entry, "", false, SHORT_PATIENCE);
                continue;
            }
            // An event that is itself older than the binding shows a backlog, which may hold its predecessor too.
            if (entry.stamp() < start.oldest()
                    && (own.stamp() >= start.since() || inbound.isAfterAllEarlier())
                    && !mayBeFetched(entry, start, inbound)) continue;
            var type = types.get(start.binding());
            return new Predecessor(
                    entry,
                    type == null ? "" : type,
                    type != null
                            && entry.stamp() > start.since() + CLOCKS_DIFFER
                            && !isBeforeTakeover(entry.stamp() - CLOCKS_DIFFER),
                    entry.stamp() < start.oldest() || isBeforeTakeover(entry.stamp()) ? SHORT_PATIENCE : PATIENCE);
        }
        return null;
    }

    private boolean mayBeFetched(EventLink.Entry event, Start start, InboundMessage follower) {
        var publisher = String.valueOf(follower.incoming().properties().appId());
        return cursors.awaitsHistory(queue, event.exchange(), event.routingKey(), publisher)
                || (!types.containsKey(start.binding())
                        && cursors.lacksStart(queue, event.exchange(), event.routingKey(), timeOf(start.since())));
    }

    /** Returns a number that changes with the starts, as when a person lets the queue handle its events again. */
    long version() {
        var now = known;
        return now == null ? 0 : now.version();
    }

    /**
     * Tells the store if the event goes on without a predecessor from before the start. Another instance may have got that
     * one after all. Then either the start has moved back and the event waits, or that instance finds the note.
     */
    void notePassing(InboundMessage inbound, EventLink link, URI source) throws SQLException {
        note(link, source, () -> passes(inbound, link));
    }

    /** Tells the store that an event has stopped waiting for a predecessor which healing may still bring. */
    void noteGivenUp(EventLink link, URI source) throws SQLException {
        note(link, source, () -> true);
    }

    private void note(EventLink link, URI source, BooleanSupplier passes) throws SQLException {
        for (int notes = 0; notes < MOST_NOTES; notes++) {
            var now = known;
            if (now == null || !passes.getAsBoolean() || records.pass(eventOf(link, source), now.stored())) return;
            refresh();
        }
        throw new UnavailableException("other instances keep moving the start of " + queue);
    }

    /** An event of a route without a start counts too, while this instance may have missed that start. */
    private boolean passes(InboundMessage inbound, EventLink link) {
        for (var entry : link.earlier()) {
            var start = startOf(entry);
            if (start == null ? !news.mayBeMissed() : entry.stamp() >= start.oldest()) continue;
            var awaited = of(inbound, link);
            return awaited == null || awaited.entry().stamp() < entry.stamp();
        }
        return false;
    }

    /** Returns whether this event is from before the start, and a newer one of its subject has gone on without it. */
    boolean isOvertaken(EventLink link, URI source) throws SQLException {
        if (!isOlderThanBinding(link.own())) return false;
        received(link.own());
        return records.isOvertaken(eventOf(link, source));
    }

    private OrderRecords.Event eventOf(EventLink link, URI source) {
        return new OrderRecords.Event(
                queue,
                link.subject(),
                source.toString(),
                link.own().stamp(),
                link.own().id());
    }

    /** Returns whether no stored message can hold up an event that has no predecessor. */
    boolean isFirstOfAll(EventLink link) {
        var now = known;
        return now != null
                && !now.stored().hasOldBlockers()
                && link.earlier().size() < EventLink.MOST_ROUTES
                && link.earlier().stream().noneMatch(each -> isBound(each) || each.hasRouteOf(link.own()));
    }

    private @Nullable Start startOf(EventLink.Entry event) {
        var now = known;
        if (now == null) return null;
        if (now.byRoute().size() > MOST_ROUTES) now.byRoute().clear();
        return now.byRoute()
                .computeIfAbsent(
                        new Binding(event.exchange(), event.routingKey()),
                        route -> now.starts().stream()
                                .filter(each -> each.binding().exchange().equals(route.exchange())
                                        && new KeyPattern(each.binding().pattern()).matches(route.pattern()))
                                .min(Comparator.comparingLong(Start::oldest)))
                .orElse(null);
    }
}
