/** Replays and discards dead letters. */
@NullMarked
package dev.tidings.internal.deadletter;

import org.jspecify.annotations.NullMarked;
