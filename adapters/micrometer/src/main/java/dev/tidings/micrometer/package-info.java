/** Metrics of Tidings for Micrometer. */
@NullMarked
package dev.tidings.micrometer;

import org.jspecify.annotations.NullMarked;
