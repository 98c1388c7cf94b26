package dev.tidings.simulation;

import dev.tidings.EventType;
import dev.tidings.Subject;

/** The event of a simulated service. */
@EventType("simulation.happened")
record Happened(@Subject String subject, int number) {}
