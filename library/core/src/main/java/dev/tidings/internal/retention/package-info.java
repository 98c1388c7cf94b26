/** Deletes ended sagas, answers and append ids after their retention, and refuses late copies of them. */
@NullMarked
package dev.tidings.internal.retention;

import org.jspecify.annotations.NullMarked;
