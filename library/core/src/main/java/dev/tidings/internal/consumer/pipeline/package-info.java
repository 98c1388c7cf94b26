/** One attempt at a message: the handler runs in a transaction, and the attempt has an {@link AttemptOutcome}. */
@NullMarked
package dev.tidings.internal.consumer.pipeline;

import org.jspecify.annotations.NullMarked;
