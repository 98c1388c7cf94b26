/** Publishes recurring messages at their ticks. */
@NullMarked
package dev.tidings.internal.recurring;

import org.jspecify.annotations.NullMarked;
