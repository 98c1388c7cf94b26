package dev.tidings.operations.story;

import dev.tidings.postgres.internal.monitoring.Unfinished;
import org.jspecify.annotations.Nullable;

/**
 * A message that still waits.
 *
 * @param number its number among the failed messages; null in the outbox and in the schedule
 */
public record Waiting(Unfinished message, @Nullable Long number) {}
