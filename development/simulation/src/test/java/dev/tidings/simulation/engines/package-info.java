/** Tests of core's engines on a simulated clock. */
@NullMarked
package dev.tidings.simulation.engines;

import org.jspecify.annotations.NullMarked;
