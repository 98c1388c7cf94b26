/** The walk through the catalogue of troubles. */
@NullMarked
package dev.tidings.e2e.trouble;

import org.jspecify.annotations.NullMarked;
