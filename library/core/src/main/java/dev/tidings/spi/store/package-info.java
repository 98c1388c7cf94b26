/**
 * Interfaces for a database that holds outbox, inbox, sagas, retries and dead letters. {@code StoreContract} tests
 * them.
 */
@NullMarked
package dev.tidings.spi.store;

import org.jspecify.annotations.NullMarked;
