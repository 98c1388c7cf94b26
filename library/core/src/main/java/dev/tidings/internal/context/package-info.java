/** The context of a message: the extensions that travel on, and the interceptors of the application. */
@NullMarked
package dev.tidings.internal.context;

import org.jspecify.annotations.NullMarked;
