/** Turns messages into records, and back. */
@NullMarked
package dev.tidings.kafka.internal.records;

import org.jspecify.annotations.NullMarked;
