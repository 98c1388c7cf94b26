/** The page Audit, and the repair of a queue. */
@NullMarked
package dev.tidings.console.audit;

import org.jspecify.annotations.NullMarked;
