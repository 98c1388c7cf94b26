/** The search for rows that are due. */
@NullMarked
package dev.tidings.postgres.internal.due;

import org.jspecify.annotations.NullMarked;
