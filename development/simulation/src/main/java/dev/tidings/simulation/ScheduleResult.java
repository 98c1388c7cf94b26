package dev.tidings.simulation;

import java.util.Optional;

/**
 * The outcome of one schedule.
 *
 * @param violation the first violated rule
 * @param steps number of steps; in each, one thread runs until it waits
 */
record ScheduleResult(
        long seed,
        Optional<String> violation,
        long steps,
        int crashes,
        int mishaps,
        int events,
        Traffic.Count traffic) {}
