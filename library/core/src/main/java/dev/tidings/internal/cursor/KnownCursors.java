package dev.tidings.internal.cursor;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The last state of the cursors that this instance has seen, for its consumers. It asks no server. Thread-safe. */
public final class KnownCursors {

    /** An event waits so long for the first answer of its publisher, which may be unable to give one. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(30);

    /** An event reaches the archive a moment after it has left. */
    private static final Duration ARCHIVED_WITHIN = Duration.ofSeconds(3);

    private static final int MOST_PUBLISHERS = 1_000;

    private final Predicate<String> isCreated;
    private final Environment environment;
    private final Map<String, Seen> byQueue = new ConcurrentHashMap<>();
    private final Map<List<String>, Long> firstAsked = new ConcurrentHashMap<>();
    private volatile boolean isRefused;

    private record Seen(QueueCursors state, Instant databaseTime, long at, boolean hasOtherReaders) {}

    /** @param isCreated tells the queues that this instance has just created on the broker */
    public KnownCursors(Predicate<String> isCreated, Environment environment) {
        this.isCreated = isCreated;
        this.environment = environment;
    }

    /** @param hasOtherReaders whether the broker counts consumers that are no instances of this store */
    public void saw(QueueCursors state, Instant databaseTime, boolean hasOtherReaders) {
        byQueue.put(state.queue(), new Seen(state, databaseTime, environment.nanoTime(), hasOtherReaders));
    }

    /** Returns whether the program from which the queue is taken over still reads it. */
    public boolean isShared(String queue) {
        var seen = byQueue.get(queue);
        return seen != null
                && seen.hasOtherReaders()
                && seen.state().heals()
                && seen.state().starts().stream().allMatch(each -> each.since() == null || each.isUnbound());
    }

    /** Returns whether that program may have handled a message of this time. The inbox does not know such a message. */
    public boolean isBeforeTakeover(String queue, Instant time) {
        var seen = byQueue.get(queue);
        if (seen == null || !seen.state().heals() || seen.state().past().wasCreated()) return false;
        for (var start : seen.state().starts())
            if (!start.isUnbound() && start.since() != null && !start.since().isAfter(time)) return false;
        return true;
    }

    /** Returns whether this instance has yet to read what a binding that another version has just added is owed. */
    public boolean lacksStart(String queue, String exchange, String routingKey, Instant boundAt) {
        var seen = byQueue.get(queue);
        return seen != null
                && !isRefused
                && seen.state().heals()
                && seen.databaseTime().isBefore(boundAt.plus(FIRST_ANSWER))
                && seen.state().starts().stream().noneMatch(each -> each.takes(exchange, routingKey));
    }

    /** Sets whether this instance cannot ask. Nothing waits for an answer then. */
    public void refused(boolean isRefused) {
        this.isRefused = isRefused;
    }

    /** Returns whether healing may still bring an event from before the start of its binding. */
    public boolean awaitsHistory(String queue, String exchange, String routingKey, String publisher) {
        var seen = byQueue.get(queue);
        if (isRefused || (seen != null && !seen.state().heals())) return false;
        if (seen == null || isCreated.test(queue)) return isCreated.test(queue) && isPatient(queue, publisher);
        for (var start : seen.state().starts()) {
            var since = start.since();
            if (since == null || start.historyAfter() == null || !start.takes(exchange, routingKey)) continue;
            var reached = seen.state().cursors().stream()
                    .filter(each -> each.publishers().contains(publisher))
                    .map(each -> each.completeUntil(start))
                    .filter(Objects::nonNull)
                    .min(Comparator.naturalOrder());
            if (reached.map(since.plus(ARCHIVED_WITHIN)::isAfter).orElseGet(() -> isPatient(queue, publisher)))
                return true;
        }
        return false;
    }

    private boolean isPatient(String queue, String publisher) {
        long now = environment.nanoTime();
        var key = List.of(queue, publisher);
        if (firstAsked.size() < MOST_PUBLISHERS) firstAsked.putIfAbsent(key, now);
        var first = firstAsked.get(key);
        return first != null && now - first < FIRST_ANSWER.toNanos();
    }

    /** Returns whether the stored messages of a queue must wait, because a restore may have brought them back. */
    public boolean holdsStored(String queue) {
        var seen = byQueue.get(queue);
        return seen != null
                && !isRefused
                && (seen.state().lacking() > 0 || seen.state().awaitsAnswers(nowOf(seen)));
    }

    /** Returns whether healing is about to bring messages, so that no wait for a predecessor may end. */
    public boolean isBehind(String queue) {
        var seen = byQueue.get(queue);
        if (seen == null) return false;
        var lately = nowOf(seen).minus(QueueCursors.SILENCE);
        return seen.state().cursors().stream()
                .anyMatch(each -> each.heard().isBehind() && each.heard().at().isAfter(lately));
    }

    private Instant nowOf(Seen seen) {
        return seen.databaseTime().plusNanos(environment.nanoTime() - seen.at());
    }
}
