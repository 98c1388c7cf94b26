/** Decides when a consumer handles messages, how many at a time, and in which order. */
@NullMarked
package dev.tidings.internal.consumer.concurrency;

import org.jspecify.annotations.NullMarked;
