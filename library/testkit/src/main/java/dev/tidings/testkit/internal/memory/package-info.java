/** Rules that the in-memory store and broker share with the real ones. Not API. */
@NullMarked
package dev.tidings.testkit.internal.memory;

import org.jspecify.annotations.NullMarked;
