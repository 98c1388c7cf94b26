/** The verb {@code contracts}. */
@NullMarked
package dev.tidings.cli.contract;

import org.jspecify.annotations.NullMarked;
