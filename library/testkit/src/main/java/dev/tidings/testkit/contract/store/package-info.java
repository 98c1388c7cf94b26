/** The contract of a {@code Store}. Implement {@link dev.tidings.testkit.contract.store.StoreContract} to test one. */
@NullMarked
package dev.tidings.testkit.contract.store;

import org.jspecify.annotations.NullMarked;
