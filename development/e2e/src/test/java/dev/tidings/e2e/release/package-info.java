/** Dry runs of {@code scripts/release}. They upload nothing. */
@NullMarked
package dev.tidings.e2e.release;

import org.jspecify.annotations.NullMarked;
