/** The contract of {@code Transactions}, for applications with their own implementation. */
@NullMarked
package dev.tidings.testkit.contract.transactions;

import org.jspecify.annotations.NullMarked;
