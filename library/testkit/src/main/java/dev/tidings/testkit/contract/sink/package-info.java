/** The contract suite for a {@link dev.tidings.Sink}. */
@NullMarked
package dev.tidings.testkit.contract.sink;

import org.jspecify.annotations.NullMarked;
