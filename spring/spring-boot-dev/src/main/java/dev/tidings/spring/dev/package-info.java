/** A database and a console for development. An application needs only the dependency: there is no API. */
@NullMarked
package dev.tidings.spring.dev;

import org.jspecify.annotations.NullMarked;
