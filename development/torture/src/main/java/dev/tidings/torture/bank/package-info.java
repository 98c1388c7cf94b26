/** The tested application: it transfers money in two hops over Tidings. */
@NullMarked
package dev.tidings.torture.bank;

import org.jspecify.annotations.NullMarked;
