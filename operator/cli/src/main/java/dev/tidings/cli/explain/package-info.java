/** The verb {@code explain}. */
@NullMarked
package dev.tidings.cli.explain;

import org.jspecify.annotations.NullMarked;
