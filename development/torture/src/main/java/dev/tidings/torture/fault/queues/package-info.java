/** Faults of the queues in PostgreSQL. */
@NullMarked
package dev.tidings.torture.fault.queues;

import org.jspecify.annotations.NullMarked;
