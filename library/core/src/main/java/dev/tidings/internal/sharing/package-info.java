/** Notices that services with different stores read the same queue. */
@NullMarked
package dev.tidings.internal.sharing;

import org.jspecify.annotations.NullMarked;
