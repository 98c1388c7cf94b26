/** Stable ids, the archive, the audit and the repair. */
@NullMarked
package dev.tidings.e2e.repair;

import org.jspecify.annotations.NullMarked;
