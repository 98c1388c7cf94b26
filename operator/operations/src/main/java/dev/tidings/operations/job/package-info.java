/** Bulk actions on dead letters, as stored jobs over a frozen set. */
@NullMarked
package dev.tidings.operations.job;

import org.jspecify.annotations.NullMarked;
