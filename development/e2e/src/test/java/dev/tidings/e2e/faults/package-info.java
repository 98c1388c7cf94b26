/** Tests that kill parts of the shop while users register, and then check the result. */
@NullMarked
package dev.tidings.e2e.faults;

import org.jspecify.annotations.NullMarked;
