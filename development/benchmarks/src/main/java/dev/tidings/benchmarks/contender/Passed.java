package dev.tidings.benchmarks.contender;

import dev.tidings.EventType;
import dev.tidings.Subject;
import java.util.UUID;

/** An event that no projection handles. It has the size of {@link Measured}. */
@EventType("bench.passed")
public record Passed(@Subject UUID orderId, long sentAt, String filler) {}
