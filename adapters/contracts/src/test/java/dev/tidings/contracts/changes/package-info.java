/** Random changes of random message types, for a property test of the contract check. */
@NullMarked
package dev.tidings.contracts.changes;

import org.jspecify.annotations.NullMarked;
