/** Turns records into messages and publishes them, with or without a transaction. */
@NullMarked
package dev.tidings.internal.publish;

import org.jspecify.annotations.NullMarked;
