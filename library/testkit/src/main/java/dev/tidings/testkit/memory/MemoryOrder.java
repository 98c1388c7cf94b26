package dev.tidings.testkit.memory;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.store.ChainPlace;
import dev.tidings.internal.store.EventLink;
import dev.tidings.internal.store.OrderRecords;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The starts and the turns of queues in memory, by the rules of the PostgreSQL store. Thread-safe. */
final class MemoryOrder implements OrderRecords {

    private final MemoryDatabase database;
    private final MemoryUnhandled unhandled;
    private final MemoryLinks links;
    private final MemoryServices services;
    private final Map<String, Map<Binding, Start>> starts = new HashMap<>();
    private final Map<String, Row> turns = new HashMap<>();

    private final Map<List<String>, Passed> passed = new HashMap<>(); // by queue, subject and publisher

    private record Passed(long stamp, Instant at) {}

    private record Holder(String instance, Instant until) {}

    private static final class Row {
        final Set<String> unproven = new TreeSet<>();
        Instant neededUntil = Instant.MIN;
        Instant lapsedAt = Instant.MIN;
        Instant sharedUntil = Instant.MIN;
        final Map<String, Holder> holders = new HashMap<>(); // by transport

        boolean hasOneReader(Instant now) {
            return neededUntil.isAfter(now) || !unproven.isEmpty();
        }
    }

    MemoryOrder(MemoryDatabase database, MemoryUnhandled unhandled, MemoryLinks links, MemoryServices services) {
        this.services = services;
        this.database = database;
        this.unhandled = unhandled;
        this.links = links;
    }

    @Override
    public void begin(String queue, Set<Binding> bindings, @Nullable Set<String> doubted) {
        database.change(() -> {
            long now = EventLink.stampOf(database.now());
            var own = starts.computeIfAbsent(queue, none -> new HashMap<>());
            own.keySet().removeIf(each -> !bindings.contains(each) && !isUsed(queue, each));
            for (var each : bindings)
                own.merge(
                        each,
                        new Start(each, now, now, true),
                        (old, fresh) ->
                                old.since() == 0 ? new Start(each, now, Math.min(old.oldest(), now), true) : old);
            if (doubted == null || turns.containsKey(queue)) return;
            turns.computeIfAbsent(queue, none -> new Row()).unproven.addAll(doubted);
        });
    }

    @Override
    public boolean announce(String queue, Set<Binding> bindings) {
        return database.guarded(() -> {
            var own = starts.getOrDefault(queue, Map.of());
            if (own.isEmpty() || isAlone(queue) || own.keySet().containsAll(bindings)) return false;
            for (var each : bindings) own.putIfAbsent(each, new Start(each, 0, Long.MAX_VALUE, true));
            return true;
        });
    }

    private boolean isUsed(String queue, Binding binding) {
        return services.declaredRoutes()
                .filter(route -> route.isOn(queue))
                .anyMatch(route -> binding.equals(
                        new Binding(route.exchange(), route.exchange().isEmpty() ? queue : route.key())));
    }

    @Override
    public Starts startsOf(String queue) {
        return database.guarded(() -> {
            long old = EventLink.stampOf(database.now().minus(Duration.ofDays(6)));
            return new Starts(
                    starts.getOrDefault(queue, Map.of()).values().stream()
                            .map(each -> new Start(
                                    each.binding(), each.since(), each.oldest(), isUsed(queue, each.binding())))
                            .toList(),
                    unhandled
                            .rows(UnhandledFilter.ALL.queue(queue))
                            .anyMatch(row -> row.blocks() && row.message.place().stamp() < old));
        });
    }

    @Override
    public void received(String queue, Binding binding, long stamp) {
        database.change(() -> starts.getOrDefault(queue, new HashMap<>())
                .computeIfPresent(
                        binding, (same, old) -> new Start(binding, old.since(), Math.min(stamp, old.oldest()), true)));
    }

    @Override
    public boolean pass(Event event, Starts read) {
        return database.guarded(() -> {
            if (!Arrays.equals(read.oldest(), startsOf(event.queue()).oldest())) return false;
            var place = new ChainPlace(event.publisher(), event.stamp());
            if (unhandled.chain(event.queue(), event.subject()).anyMatch(row -> row.holdsUp(place, 0))) return true;
            passed.merge(
                    keyOf(event),
                    new Passed(event.stamp(), database.now()),
                    (old, fresh) -> new Passed(Math.max(old.stamp(), fresh.stamp()), fresh.at()));
            return true;
        });
    }

    @Override
    public boolean isOvertaken(Event event) {
        return database.guarded(() -> {
            var newer = passed.get(keyOf(event));
            return newer != null
                    && newer.stamp() > event.stamp()
                    && unhandled
                            .rows(UnhandledFilter.ALL.queue(event.queue()))
                            .noneMatch(row -> row.replays > 0
                                    && event.id().equals(row.kept().id()));
        });
    }

    @Override
    public long server() {
        return 1;
    }

    @Override
    public void requireServer(Connection transaction, long server) throws SQLException {
        if (server != server()) throw new SQLRecoverableException("the database is another server now", "08006");
    }

    private static List<String> keyOf(Event event) {
        return List.of(event.queue(), event.subject(), event.publisher());
    }

    @Override
    public List<Turn> takeTurns(String instance, String transport, List<Wish> wishes, Duration lease) {
        return database.guarded(() -> wishes.stream()
                .map(wish -> take(instance, transport, wish, lease))
                .toList());
    }

    private Turn take(String instance, String transport, Wish wish, Duration lease) {
        var now = database.now();
        var row = turns.computeIfAbsent(wish.queue(), none -> new Row());
        if (wish.neededFor().isPositive() && !row.hasOneReader(now) && !isAlone(wish.queue())) row.sharedUntil = now;
        row.unproven.removeAll(wish.proven());
        row.unproven.addAll(wish.unlinked());
        if (wish.neededFor().isPositive() && now.plus(wish.neededFor()).isAfter(row.neededUntil))
            row.neededUntil = now.plus(wish.neededFor());
        var holder = row.holders.get(transport);
        boolean isFree = holder == null
                || holder.instance().equals(instance)
                || holder.until().isBefore(now);
        if (isFree && holder != null && !holder.instance().equals(instance)) row.lapsedAt = now;
        boolean holds = isFree && wish.wants() && (wish.isAsked() || row.hasOneReader(now));
        if (holds) row.holders.put(transport, new Holder(instance, now.plus(lease)));
        else if (isFree) row.holders.remove(transport);
        return new Turn(
                wish.queue(),
                Set.copyOf(row.unproven),
                row.neededUntil.isAfter(now),
                holds,
                row.lapsedAt.isAfter(now.minus(Duration.ofMinutes(5))),
                row.sharedUntil.isAfter(now.minus(Duration.ofMinutes(1))));
    }

    private boolean isAlone(String queue) {
        return services.instances().stream()
                        .filter(each -> each.queues().contains(queue))
                        .count()
                == 1;
    }

    @Override
    public boolean forgetLinks() {
        return database.guarded(() -> {
            var old = database.now().minus(Duration.ofDays(8));
            boolean hadNotes = passed.values().removeIf(each -> each.at().isBefore(old));
            return links.forget() || hadNotes;
        });
    }

    Set<String> inTurns(Set<String> queues) {
        return database.guarded(() -> queues.stream()
                .filter(queue -> turns.containsKey(queue) && turns.get(queue).hasOneReader(database.now()))
                .collect(Collectors.toSet()));
    }

    long sumOfStarts(Set<String> queues) {
        return database.guarded(() -> queues.stream()
                .flatMap(queue -> starts.getOrDefault(queue, Map.of()).values().stream())
                .mapToLong(Start::oldest)
                .sum());
    }
}
