/** Shared tests of the ports that only Tidings' own adapters have. */
@NullMarked
package dev.tidings.testkit.internal.change;

import org.jspecify.annotations.NullMarked;
