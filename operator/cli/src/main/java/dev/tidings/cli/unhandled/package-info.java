/** The verbs {@code dlq} and {@code retries}. */
@NullMarked
package dev.tidings.cli.unhandled;

import org.jspecify.annotations.NullMarked;
