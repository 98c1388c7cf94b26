/** Health, metrics, traces and correlation ids. */
@NullMarked
package dev.tidings.spring.internal.monitoring;

import org.jspecify.annotations.NullMarked;
