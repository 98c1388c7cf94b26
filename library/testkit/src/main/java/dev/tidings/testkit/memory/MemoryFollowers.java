package dev.tidings.testkit.memory;

import static java.util.Objects.requireNonNull;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.store.ChainPlace;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.EventLink;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.internal.store.UnhandledMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The followers among the unhandled messages in memory, by the rules of the PostgreSQL store. Thread-safe. */
final class MemoryFollowers implements FollowerRecords {

    private final MemoryDatabase database;
    private final MemoryUnhandled unhandled;
    private final Map<List<String>, Holder> holders = new HashMap<>(); // by queue and instance

    private record Holder(String queue, Instant since, Instant expiresAt) {}

    MemoryFollowers(MemoryDatabase database, MemoryUnhandled unhandled) {
        this.database = database;
        this.unhandled = unhandled;
    }

    @Override
    public boolean store(List<Follower> followers) {
        return database.guarded(() -> {
            followers.forEach(this::store);
            var first = followers.getFirst().message();
            return unhandled.next(first.queue(), requireNonNull(first.subject()));
        });
    }

    private void store(Follower follower) {
        var row = unhandled.insert(follower.message());
        if (row == null) return;
        row.state = MemoryUnhandledRow.State.BEHIND;
        var predecessor = follower.predecessor();
        if (predecessor == null || !mustAwait(follower.message(), predecessor)) return;
        row.predecessorId = predecessor.id();
        row.waitsUntil = database.now().plus(follower.patience());
    }

    @Override
    public void storeFetched(List<Fetched> messages) {
        database.change(() -> {
            for (var each : messages) {
                var message = each.follower().message();
                var row = message.blocks() ? null : unhandled.insert(message);
                var parked = each.parked();
                if (message.blocks()) store(each.follower());
                else if (row != null && parked != null) row.failed(parked, database.now());
                else if (row != null) row.dueAt(database.now());
            }
            for (var each : messages)
                if (each.follower().message().blocks())
                    afterFetch(each.follower().message());
        });
    }

    private void afterFetch(UnhandledMessage event) {
        var subject = requireNonNull(event.subject());
        var id = requireNonNull(event.key()).id();
        unhandled
                .chain(event.queue(), subject)
                .filter(row -> row.state == MemoryUnhandledRow.State.DEAD && id.equals(row.predecessorId))
                .filter(row -> requireNonNull(row.failure).reason().equals("predecessor-missing"))
                .forEach(MemoryUnhandledRow::waitsAgain);
        unhandled.next(event.queue(), subject);
    }

    @Override
    public int fetchedBacklog(String queue, int limit) {
        return database.guarded(() -> {
            var fetched = rowsOf(queue)
                    .filter(row -> row.failure == null
                            && row.message.incoming().properties().text(FETCHED) != null)
                    .toList();
            boolean canRun = fetched.stream().anyMatch(row -> row.state == MemoryUnhandledRow.State.RETRY);
            return canRun ? Math.min(limit, fetched.size()) : 0;
        });
    }

    @Override
    public Set<String> unreadable(String queue, Collection<String> ids) {
        return database.guarded(() -> rowsOf(queue)
                .filter(row -> row.message.key() == null)
                .map(row -> String.valueOf(row.message.incoming().properties().messageId()))
                .filter(ids::contains)
                .collect(Collectors.toSet()));
    }

    @Override
    public void endShortWaits(String queue, Collection<String> publishers, long stamp) {
        database.change(() -> endWaits(
                queue,
                row -> requireNonNull(row.waitsUntil).isBefore(row.cameAt.plusSeconds(60))
                        && publishers.contains(row.message.place().publisher())
                        && row.message.place().stamp() < stamp));
    }

    private int endWaits(String queue, Predicate<MemoryUnhandledRow> which) {
        var ended = rowsOf(queue)
                .filter(row -> row.waitsUntil != null && which.test(row))
                .toList();
        for (var row : ended) row.waitsUntil = null;
        for (var row : ended) unhandled.next(queue, requireNonNull(row.message.subject()));
        return ended.size();
    }

    private boolean mustAwait(UnhandledMessage event, EventLink.Entry predecessor) {
        var key = requireNonNull(event.key());
        var stored = unhandled.rowBeside(key, predecessor.id());
        if (stored == null) return !unhandled.isHandledBeside(key, predecessor.id());
        if (!stored.message.blocks())
            stored.message = stored.message.blocking(
                    requireNonNull(event.subject()),
                    new ChainPlace(event.place().publisher(), predecessor.stamp()));
        return false;
    }

    @Override
    public boolean wake(String queue, Collection<String> subjects) {
        return database.guarded(() -> {
            boolean hasFreed = false;
            for (var subject : subjects) hasFreed |= unhandled.next(queue, subject);
            return hasFreed;
        });
    }

    @Override
    public boolean unblock(Claimed claim) {
        return database.guarded(() -> {
            var row = unhandled.row(claim.id()).orElse(null);
            if (row == null || row.token != claim.token() || !row.blocks()) return false;
            row.message = row.message.blockingNothing();
            return unhandled.next(row.queue(), requireNonNull(row.message.subject()));
        });
    }

    @Override
    public void hold(String instance, Map<String, Duration> held, Duration validity) {
        var now = database.now();
        database.change(() -> held.forEach((queue, longest) ->
                holders.put(List.of(queue, instance), new Holder(queue, now.minus(longest), now.plus(validity)))));
    }

    @Override
    public int stopWaiting(String queue, Duration brokerBehind) {
        return database.guarded(() -> {
            var now = database.now();
            var passed = holders.values().stream()
                    .filter(each ->
                            each.queue().equals(queue) && each.expiresAt().isAfter(now))
                    .map(Holder::since)
                    .reduce(now.minus(brokerBehind), (one, other) -> one.isBefore(other) ? one : other);
            return endWaits(queue, row -> requireNonNull(row.waitsUntil).isBefore(passed));
        });
    }

    @Override
    public boolean isCrowded(String queue) {
        return database.guarded(() -> rowsOf(queue)
                                .filter(row -> row.state == MemoryUnhandledRow.State.BEHIND)
                                .count()
                        >= CROWD
                && rowsOf(queue).anyMatch(row -> row.state == MemoryUnhandledRow.State.RETRY && row.failure == null));
    }

    private Stream<MemoryUnhandledRow> rowsOf(String queue) {
        return unhandled.rows(UnhandledFilter.ALL.queue(queue));
    }
}
