package dev.tidings.internal.consumer;

import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tells how old a message of a queue can be that no instance has reported as held. For one thread. */
final class QueueLag {

    /** A running instance reports every ten seconds. Its report of a held delivery lasts longer than this. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(15);

    /** The broker takes the deliveries of a frozen instance back within this time. */
    private static final Duration FROZEN_HOLDS = Duration.ofMinutes(5);

    /** By then, the instances that have got those deliveries report them. */
    private static final Duration HANDED_OVER = Duration.ofSeconds(20);

    private final Broker broker;
    private final CursorRecords reports;
    private final Environment environment;
    private final Map<String, Long> hadSilentReaderAt = new HashMap<>();

    QueueLag(Broker broker, CursorRecords reports, Environment environment) {
        this.broker = broker;
        this.reports = reports;
        this.environment = environment;
    }

    /** Returns null if the broker does not tell. A queue that keeps its order has delivered each predecessor first. */
    @Nullable
    Duration of(String queue) throws SQLException {
        var depth = broker.depths(List.of(queue)).get(queue);
        if (depth != null && depth.consumers() == 0) return null;
        boolean hasNoOlder = broker.capabilities().contains(Broker.Capability.QUEUE_ORDER)
                || (depth != null && depth.waiting() == 0);
        var lag = hasNoOlder ? Duration.ZERO : broker.ages(List.of(queue)).get(queue);
        if (lag == null) return null;
        return hasSilentReader(queue, depth == null ? 0 : depth.consumers()) ? lag.plus(FROZEN_HOLDS) : lag;
    }

    private boolean hasSilentReader(String queue, int consumers) throws SQLException {
        long now = environment.nanoTime();
        if (consumers > 1 && consumers > reportingReaders(queue)) hadSilentReaderAt.put(queue, now);
        var last = hadSilentReaderAt.get(queue);
        return last != null && now - last <= HANDED_OVER.toNanos();
    }

    /** A queue that does not heal does not report whether it reads. */
    private long reportingReaders(String queue) throws SQLException {
        return reports.read().progressOf(queue, SILENT_AFTER).stream()
                .filter(each -> each.isReading() || !each.heals())
                .count();
    }
}
