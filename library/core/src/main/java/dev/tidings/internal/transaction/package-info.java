/** The owner of a transaction, its connection, and the bounds of a handler. */
@NullMarked
package dev.tidings.internal.transaction;

import org.jspecify.annotations.NullMarked;
