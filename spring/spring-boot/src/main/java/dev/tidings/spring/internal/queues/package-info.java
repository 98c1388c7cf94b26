/** The queues in PostgreSQL. */
@NullMarked
package dev.tidings.spring.internal.queues;

import org.jspecify.annotations.NullMarked;
