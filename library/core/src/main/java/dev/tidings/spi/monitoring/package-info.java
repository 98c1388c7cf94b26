/** Hooks for metrics, traces and logs: a listener, samples of an instance, and spans around handlers. */
@NullMarked
package dev.tidings.spi.monitoring;

import org.jspecify.annotations.NullMarked;
