package dev.tidings.postgres.internal.monitoring;

import dev.tidings.spi.store.Backlog.Place;
import org.jspecify.annotations.Nullable;

/**
 * Messages of one version that wait at one place.
 *
 * @param name a queue, or exchange and routing key
 * @param version null if the messages do not have one
 */
public record StoredVersion(
        Place place, String name, @Nullable String version, long messages) {}
