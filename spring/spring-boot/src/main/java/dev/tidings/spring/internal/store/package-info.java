/** The store and its migration. */
@NullMarked
package dev.tidings.spring.internal.store;

import org.jspecify.annotations.NullMarked;
