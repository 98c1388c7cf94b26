/** Known defects, planted one at a time to check that a run finds them. */
@NullMarked
package dev.tidings.torture.bug;

import org.jspecify.annotations.NullMarked;
