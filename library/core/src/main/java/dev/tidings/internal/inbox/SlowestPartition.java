package dev.tidings.internal.inbox;

import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Limits the progress of each queue to its oldest waiting message, if the broker has no order within a queue. Otherwise
 * the inbox would follow the fastest partition, and refuse the backlog of the others as too old.
 */
public record SlowestPartition(Broker broker, Environment environment) implements UnaryOperator<Map<String, Instant>> {
    /** A queue of unknown age makes no progress. */
    @Override
    public Map<String, Instant> apply(Map<String, Instant> newest) {
        if (broker.capabilities().contains(Broker.Capability.QUEUE_ORDER)) return newest;
        var now = environment.now();
        var depths = broker.depths(newest.keySet());
        var ages = broker.ages(newest.keySet());
        var progress = new HashMap<String, Instant>();
        newest.forEach((queue, time) -> {
            var age = ages.get(queue);
            var depth = depths.get(queue);
            var oldest = age != null ? now.minus(age) : depth != null && depth.waiting() == 0 ? now : Instant.EPOCH;
            progress.put(queue, oldest.isBefore(time) ? oldest : time);
        });
        return progress;
    }
}
