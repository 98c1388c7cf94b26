/** The scenarios, with their brokers and databases. */
@NullMarked
package dev.tidings.benchmarks.scenario;

import org.jspecify.annotations.NullMarked;
