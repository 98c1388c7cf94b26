/** A broker and a store in memory, for tests. */
@NullMarked
package dev.tidings.testkit.memory;

import org.jspecify.annotations.NullMarked;
