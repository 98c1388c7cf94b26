/** The Spring code of the README and of the first pages of the guide. */
@NullMarked
package dev.tidings.e2e.manual;

import org.jspecify.annotations.NullMarked;
