/** The comparison of a service with its record, and the move of work from one queue to another (ADR 41). */
@NullMarked
package dev.tidings.internal.change;

import org.jspecify.annotations.NullMarked;
