package dev.tidings.simulation;

import dev.tidings.EventType;
import dev.tidings.Subject;

/** The only effect of a simulated handler: a message that commits with its transaction. */
@EventType("simulation.handled")
record Handled(@Subject String subject, String queue, String cause) {}
