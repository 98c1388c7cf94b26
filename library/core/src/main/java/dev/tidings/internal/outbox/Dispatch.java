package dev.tidings.internal.outbox;

import dev.tidings.internal.route.RouteWatch;
import dev.tidings.spi.Broker;

/** Where the rows of the outbox go: to the broker, or to the store of events that no queue takes. */
record Dispatch(Broker broker, RouteWatch routes) {}
