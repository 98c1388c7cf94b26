package dev.tidings.internal.store;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The record of running instances, and of their counts over time. Only the tools of operators read it. Thread-safe. */
@FunctionalInterface
public interface TrendRecords {

    /**
     * Adds the measurements and notes that the instance is alive, in a transaction of its own.
     *
     * @param number rises with each report of the instance. A repeated or earlier number changes nothing
     * @param isLast whether the instance stops
     * @throws dev.tidings.UnavailableException if the database does not answer
     * @throws dev.tidings.StoreException if the database refuses
     */
    void report(Instance instance, long number, List<Measurement> measurements, boolean isLast);

    /**
     * A running instance. An unknown host or version is null.
     *
     * @param name the name of its relay
     */
    record Instance(
            String name,
            URI source,
            @Nullable String host,
            @Nullable String tidingsVersion,
            @Nullable String applicationVersion,
            List<String> queues) {}

    /**
     * The counts since the previous measurement.
     *
     * @param ago the time since this measurement. The store subtracts it from its own clock
     * @param queues by name, without the queues whose figures are all zero
     */
    record Measurement(Duration ago, Map<String, QueueCount> queues) {}

    /**
     * The figures of one queue.
     *
     * @param failed failed attempts
     * @param parked new dead letters
     * @param oldest the age of the oldest message outside the store; null if it is unknown
     */
    record QueueCount(
            long handled,
            long failed,
            long parked,
            @Nullable Duration oldest) {}
}
