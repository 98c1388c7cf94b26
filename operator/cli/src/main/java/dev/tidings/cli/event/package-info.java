/** The verb {@code events}. */
@NullMarked
package dev.tidings.cli.event;

import org.jspecify.annotations.NullMarked;
