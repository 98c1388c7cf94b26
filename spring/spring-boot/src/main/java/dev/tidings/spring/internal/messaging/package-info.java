/** Finds the application's message types, handlers and events. */
@NullMarked
package dev.tidings.spring.internal.messaging;

import org.jspecify.annotations.NullMarked;
