/** Sagas: processes across several services that end with all of their steps done, or with all of them undone. */
@NullMarked
package dev.tidings.saga;

import org.jspecify.annotations.NullMarked;
