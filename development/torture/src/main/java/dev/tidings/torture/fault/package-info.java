/** Faults, one class for each kind. */
@NullMarked
package dev.tidings.torture.fault;

import org.jspecify.annotations.NullMarked;
