/** The verb {@code saga}. */
@NullMarked
package dev.tidings.cli.saga;

import org.jspecify.annotations.NullMarked;
