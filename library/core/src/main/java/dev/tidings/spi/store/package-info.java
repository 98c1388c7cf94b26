/** The store that an application gives to Tidings, and the values of it that listeners see. */
@NullMarked
package dev.tidings.spi.store;

import org.jspecify.annotations.NullMarked;
