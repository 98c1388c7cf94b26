/** The parts of a store, with their values. PostgreSQL and the store in memory implement all of them. */
@NullMarked
package dev.tidings.internal.store;

import org.jspecify.annotations.NullMarked;
