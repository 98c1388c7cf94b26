/** Runs of orders through the shop while faults strike, with an audit of the books. */
@NullMarked
package dev.tidings.torture.shop;

import org.jspecify.annotations.NullMarked;
