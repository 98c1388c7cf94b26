package dev.tidings.simulation;

import dev.tidings.EventType;
import dev.tidings.Subject;

/** An event with the subject of others, which no queue gets. */
@EventType("simulation.aside")
record Aside(@Subject String subject) {}
