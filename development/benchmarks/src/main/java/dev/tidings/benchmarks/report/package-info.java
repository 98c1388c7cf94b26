/** Results of a run as tables, JSON and plots. */
@NullMarked
package dev.tidings.benchmarks.report;

import org.jspecify.annotations.NullMarked;
