package dev.tidings.torture.fault;

import java.time.Instant;

/**
 * A fault that happened.
 *
 * @param number position in the run, starting at 1
 * @param mended time of the repair
 */
public record PastFault(int number, String kind, String target, Instant began, Instant mended) {}
