/** Texts for a terminal. */
@NullMarked
package dev.tidings.cli.text;

import org.jspecify.annotations.NullMarked;
