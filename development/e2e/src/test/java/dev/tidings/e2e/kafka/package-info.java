/** Whole services on Kafka. */
@NullMarked
package dev.tidings.e2e.kafka;

import org.jspecify.annotations.NullMarked;
