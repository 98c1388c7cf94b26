/** The compared libraries. Each does the same work in its own process. */
@NullMarked
package dev.tidings.benchmarks.contender;

import org.jspecify.annotations.NullMarked;
