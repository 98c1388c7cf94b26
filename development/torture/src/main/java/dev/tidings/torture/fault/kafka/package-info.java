/** Faults of Kafka. */
@NullMarked
package dev.tidings.torture.fault.kafka;

import org.jspecify.annotations.NullMarked;
