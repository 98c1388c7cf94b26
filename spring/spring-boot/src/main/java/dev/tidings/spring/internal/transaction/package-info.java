/** The bridge to Spring's transactions. */
@NullMarked
package dev.tidings.spring.internal.transaction;

import org.jspecify.annotations.NullMarked;
