package dev.tidings.benchmarks.contender;

import dev.tidings.EventType;
import dev.tidings.Subject;
import java.util.UUID;

/**
 * The event of all benchmarks.
 *
 * @param sentAt from {@link System#nanoTime()}; 0 if the time does not matter
 * @param filler extends the body to {@link Load#BODY_BYTES}
 */
@EventType("bench.measured")
public record Measured(@Subject UUID orderId, long sentAt, String filler) {}
