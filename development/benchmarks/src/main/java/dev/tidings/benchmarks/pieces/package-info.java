/** The steps of publishing and consuming, each measured alone by JMH. */
@NullMarked
package dev.tidings.benchmarks.pieces;

import org.jspecify.annotations.NullMarked;
