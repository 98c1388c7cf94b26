package dev.tidings.postgres.internal.monitoring;

import dev.tidings.spi.store.Backlog;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A message that still waits, or that is a dead letter.
 *
 * @param place where it waits
 * @param destination exchange and routing key, or the queue
 * @param since when it arrived there
 * @param due when it continues by itself; null if it waits for another message or for a person
 * @param attempts attempts that have begun
 * @param why the reason of the last failure; null if there is none
 */
public record Unfinished(
        Backlog.Place place,
        String messageId,
        @Nullable String correlationId,
        @Nullable String type,
        @Nullable String subject,
        String destination,
        Instant since,
        @Nullable Instant due,
        int attempts,
        @Nullable String why) {}
