/** The event store for operators: projections, parked streams, streams and their events. */
@NullMarked
package dev.tidings.operations.event;

import org.jspecify.annotations.NullMarked;
