/** Reads a queue's partitions, and commits. */
@NullMarked
package dev.tidings.kafka.internal.consumer;

import org.jspecify.annotations.NullMarked;
