/** Formats and routes that other programs see. */
@NullMarked
package dev.tidings.e2e.wire;

import org.jspecify.annotations.NullMarked;
