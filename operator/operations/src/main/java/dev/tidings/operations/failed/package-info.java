/** Dead letters, retries, scheduled messages and held rows of the outbox: questions and actions. */
@NullMarked
package dev.tidings.operations.failed;

import org.jspecify.annotations.NullMarked;
