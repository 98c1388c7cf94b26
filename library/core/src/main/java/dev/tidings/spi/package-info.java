/** Interfaces for adapters: broker, message format, transactions and time. */
@NullMarked
package dev.tidings.spi;

import org.jspecify.annotations.NullMarked;
