/** The engine of the event store: appends, decisions and projections. */
@NullMarked
package dev.tidings.internal.eventstore;

import org.jspecify.annotations.NullMarked;
