/** The verbs {@code audit}, {@code repair} and {@code archive}. */
@NullMarked
package dev.tidings.cli.archive;

import org.jspecify.annotations.NullMarked;
