/** Seeded schedules of faults for the engines, and {@code ./tidings simulate}. */
@NullMarked
package dev.tidings.simulation;

import org.jspecify.annotations.NullMarked;
