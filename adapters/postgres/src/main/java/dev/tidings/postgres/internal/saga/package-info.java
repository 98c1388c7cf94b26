/** Sagas, their timers and their waits. */
@NullMarked
package dev.tidings.postgres.internal.saga;

import org.jspecify.annotations.NullMarked;
