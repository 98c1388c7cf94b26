package dev.tidings.internal.outbox;

import dev.tidings.internal.publish.UnroutableLog;
import dev.tidings.spi.Broker;

/** Where the rows of the outbox go, and who hears that no queue has taken one. */
record Dispatch(Broker broker, UnroutableLog unroutable) {}
