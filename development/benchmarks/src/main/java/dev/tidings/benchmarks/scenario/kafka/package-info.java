/** The scenarios on Kafka. */
@NullMarked
package dev.tidings.benchmarks.scenario.kafka;

import org.jspecify.annotations.NullMarked;
