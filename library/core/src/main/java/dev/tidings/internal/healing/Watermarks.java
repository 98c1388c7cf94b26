package dev.tidings.internal.healing;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.BrokerStatus;
import dev.tidings.internal.consumer.Consumers;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.cursor.CursorRecords.Progress;
import dev.tidings.internal.cursor.CursorRecords.Snapshot;
import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.internal.monitoring.ConsumerState;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.QueueDepth;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the time before which neither the broker nor an instance holds a message of a queue. Healing fetches nothing
 * younger, because a slow handler's message would run on a second instance. In doubt it tells nothing.
 *
 * @param isSettled false while a queue waits for a move
 */
record Watermarks(Broker broker, Consumers consumers, Predicate<String> isSettled, Environment environment) {

    /** The time of a message comes from the clock of its publisher. */
    private static final Duration CLOCKS_DIFFER = Duration.ofSeconds(10);

    /**
     * @param consumers those of all programs; null if the broker does not tell
     * @param behind neither the broker nor this instance holds an older message; null if that is unknown
     */
    record Own(
            @Nullable Integer consumers,
            boolean isReading,
            @Nullable Duration behind) {

        static final Own UNKNOWN = new Own(null, false, null);
    }

    /** Asks the broker before the consumers, because messages move in that direction. */
    Map<String, Own> own(List<String> queues) {
        if (queues.isEmpty() || !(broker.status() instanceof BrokerStatus.Connected)) return Map.of();
        var depths = broker.depths(queues);
        var ages = depths.values().stream().anyMatch(each -> each.waiting() > 0)
                ? broker.ages(queues)
                : Map.<String, Duration>of();
        var all = new HashMap<String, Own>();
        for (var state : consumers.states()) {
            var queue = state.queue();
            var depth = depths.get(queue);
            if (depth == null) continue;
            boolean isReading = consumers.isReading(queue);
            var behind = isSettled.test(queue) ? behind(state, isReading, depth, ages.get(queue)) : null;
            all.put(queue, new Own(depth.consumers(), isReading, behind));
        }
        return all;
    }

    /** A queue without a leader looks empty, and has no consumers. */
    private @Nullable Duration behind(
            ConsumerState state, boolean isReading, QueueDepth depth, @Nullable Duration oldestWaiting) {
        if (state.isShut() || depth.consumers() == 0) return null;
        if (state.held().isEmpty() && (depth.waiting() == 0 || !isReading)) return Duration.ZERO;
        var now = environment.now();
        if (state.held().stream().anyMatch(each -> each.published(now) == null)) return null;
        boolean holdsOldest = !state.held().isEmpty() && broker.capabilities().contains(Broker.Capability.QUEUE_ORDER);
        if (oldestWaiting == null && depth.waiting() > 0 && !holdsOldest) return null;
        return Collections.max(List.of(state.longestWait(now), requireNonNullElse(oldestWaiting, Duration.ZERO)))
                .plus(CLOCKS_DIFFER);
    }

    /** Returns the watermark of all instances. A consumer that does not report may hold any message. */
    static @Nullable Instant ofAll(Snapshot store, String queue, Own own) {
        var running = store.progressOf(queue, QueueCursors.SILENCE);
        long readers = running.stream().filter(Progress::isReading).count();
        if (own.consumers() == null || readers == 0 || own.consumers() > readers) return null;
        var earliest = Instant.MAX;
        for (var each : running) {
            var passed = each.passed();
            if (passed == null) return null;
            if (passed.isBefore(earliest)) earliest = passed;
        }
        return earliest;
    }

    /** The broker may still count the consumer of an instance that has just ended. */
    static StartRules.Others others(Snapshot store, String queue, Own own, boolean isStarting) {
        if (own.consumers() == null) return StartRules.Others.UNKNOWN;
        int instances = store.progressOf(queue, CursorRecords.REPORTS_LAST).size();
        if (own.consumers() > instances - (isStarting && !own.isReading() ? 1 : 0)) return StartRules.Others.SOME;
        long readers = store.progressOf(queue, QueueCursors.SILENCE).stream()
                .filter(Progress::isReading)
                .count();
        return own.consumers() <= readers ? StartRules.Others.NONE : StartRules.Others.UNKNOWN;
    }
}
