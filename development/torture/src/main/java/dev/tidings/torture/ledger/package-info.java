/** Ledger, evidence and judge. They do not use Tidings. */
@NullMarked
package dev.tidings.torture.ledger;

import org.jspecify.annotations.NullMarked;
