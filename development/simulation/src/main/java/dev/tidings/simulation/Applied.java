package dev.tidings.simulation;

import dev.tidings.EventType;
import dev.tidings.Subject;

/** The effect of a simulated projection: a message that commits with the projection's position. */
@EventType("simulation.applied")
record Applied(@Subject String projection, String stream, long version) {}
