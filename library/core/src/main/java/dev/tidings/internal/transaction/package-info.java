/** The connections of transactions, and the bounds of a handler. The owner of a transaction is in {@code publish}. */
@NullMarked
package dev.tidings.internal.transaction;

import org.jspecify.annotations.NullMarked;
