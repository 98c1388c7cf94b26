/** The event stores. */
@NullMarked
package dev.tidings.benchmarks.contender.eventstore;

import org.jspecify.annotations.NullMarked;
