/** The verb that serves the console. */
@NullMarked
package dev.tidings.cli.console;

import org.jspecify.annotations.NullMarked;
