/** The event store. */
@NullMarked
package dev.tidings.e2e.eventstore;

import org.jspecify.annotations.NullMarked;
