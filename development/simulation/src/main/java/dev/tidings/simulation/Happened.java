package dev.tidings.simulation;

import dev.tidings.EventType;

/** The event of a simulated service. The ledger orders it by its subject, even if its message has none. */
@EventType(value = "simulation.happened", routingKey = "simulation.happened.#")
record Happened(String subject, int number) {}
