/** The audit trail: who did what, and why. */
@NullMarked
package dev.tidings.operations.audit;

import org.jspecify.annotations.NullMarked;
