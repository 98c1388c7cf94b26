/** Who publishes what to whom, and how much waits on the way. */
@NullMarked
package dev.tidings.operations.flow;

import org.jspecify.annotations.NullMarked;
