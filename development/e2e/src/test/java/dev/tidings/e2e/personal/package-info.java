/** Personal data and its erasure. */
@NullMarked
package dev.tidings.e2e.personal;

import org.jspecify.annotations.NullMarked;
