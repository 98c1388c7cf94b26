/** The outbox, its lanes, and scheduled messages. */
@NullMarked
package dev.tidings.postgres.internal.outbox;

import org.jspecify.annotations.NullMarked;
