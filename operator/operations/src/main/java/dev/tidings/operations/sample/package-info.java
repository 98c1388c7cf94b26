/** One reading of all databases and the broker, which all viewers share. */
@NullMarked
package dev.tidings.operations.sample;

import org.jspecify.annotations.NullMarked;
