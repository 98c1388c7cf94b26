/** The verb {@code trends}. */
@NullMarked
package dev.tidings.cli.trend;

import org.jspecify.annotations.NullMarked;
