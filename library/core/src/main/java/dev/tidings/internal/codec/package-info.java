/** Calls the application's codecs within a deadline (ADR 52). */
@NullMarked
package dev.tidings.internal.codec;

import org.jspecify.annotations.NullMarked;
