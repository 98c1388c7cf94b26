/** Runs each contender in its own process. */
@NullMarked
package dev.tidings.benchmarks.worker;

import org.jspecify.annotations.NullMarked;
