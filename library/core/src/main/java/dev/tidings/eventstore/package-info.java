/** Event sourcing: streams of events as the source of truth, deciders for rules, and projections for read models. */
@NullMarked
package dev.tidings.eventstore;

import org.jspecify.annotations.NullMarked;
