/** Reports messages and samples to listeners, and never disturbs delivery. */
@NullMarked
package dev.tidings.internal.monitoring;

import org.jspecify.annotations.NullMarked;
