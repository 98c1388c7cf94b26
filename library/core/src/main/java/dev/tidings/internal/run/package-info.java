/** Tells whether a handler that runs again after a restore publishes what it has published before. */
@NullMarked
package dev.tidings.internal.run;

import org.jspecify.annotations.NullMarked;
