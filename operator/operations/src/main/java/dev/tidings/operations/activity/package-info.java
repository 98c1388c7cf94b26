/** The audit trail: who did what, and why. */
@NullMarked
package dev.tidings.operations.activity;

import org.jspecify.annotations.NullMarked;
