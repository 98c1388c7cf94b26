/** The contenders on Kafka. */
@NullMarked
package dev.tidings.benchmarks.contender.kafka;

import org.jspecify.annotations.NullMarked;
