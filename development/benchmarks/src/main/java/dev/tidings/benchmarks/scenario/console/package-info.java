/** The scenario of the console, with its rows and its clients. */
@NullMarked
package dev.tidings.benchmarks.scenario.console;

import org.jspecify.annotations.NullMarked;
