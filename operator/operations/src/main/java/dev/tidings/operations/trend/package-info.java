/** The counts of services and queues over time, and the running instances. */
@NullMarked
package dev.tidings.operations.trend;

import org.jspecify.annotations.NullMarked;
