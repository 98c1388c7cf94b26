package dev.tidings.torture.world;

import java.nio.file.Path;
import java.time.Duration;

/**
 * Settings of a world.
 *
 * @param directory for data, logs and the ledger
 * @param nodes number of broker nodes, 1 or 3
 * @param longestPause longest time for which a process is suspended; the lease of an outbox lane is 6 s, that of a
 * consumer's claim 30 s
 */
public record WorldSettings(
        Path directory, int nodes, int producers, int consumers, Duration longestPause, Transport transport) {

    public WorldSettings(Path directory, int nodes, int producers, int consumers, Duration longestPause) {
        this(directory, nodes, producers, consumers, longestPause, Transport.RABBITMQ);
    }

    public WorldSettings {
        if (nodes != 1 && nodes != 3) throw new IllegalArgumentException("nodes must be 1 or 3: " + nodes);
        if (producers < 1) throw new IllegalArgumentException("producers must be positive: " + producers);
        if (consumers < 1) throw new IllegalArgumentException("consumers must be positive: " + consumers);
    }
}
