/** Maintains the inbox, which detects duplicates (Idempotent Receiver). */
@NullMarked
package dev.tidings.internal.inbox;

import org.jspecify.annotations.NullMarked;
