/** Services under a high load, and with slow handlers. */
@NullMarked
package dev.tidings.e2e.load;

import org.jspecify.annotations.NullMarked;
