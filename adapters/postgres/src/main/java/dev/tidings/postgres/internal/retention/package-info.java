/** Deletes old rows. */
@NullMarked
package dev.tidings.postgres.internal.retention;

import org.jspecify.annotations.NullMarked;
