/** Decides after a failed attempt: a retry now, a retry later or a dead letter. */
@NullMarked
package dev.tidings.internal.consumer.failure;

import org.jspecify.annotations.NullMarked;
