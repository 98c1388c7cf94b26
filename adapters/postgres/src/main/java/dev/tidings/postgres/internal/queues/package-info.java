/** The queues in PostgreSQL. */
@NullMarked
package dev.tidings.postgres.internal.queues;

import org.jspecify.annotations.NullMarked;
