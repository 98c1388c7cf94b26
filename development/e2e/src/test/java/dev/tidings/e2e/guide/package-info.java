/** The guide's snippets. */
@NullMarked
package dev.tidings.e2e.guide;

import org.jspecify.annotations.NullMarked;
