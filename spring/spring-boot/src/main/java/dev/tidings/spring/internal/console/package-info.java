/** The console within the application's web server. */
@NullMarked
package dev.tidings.spring.internal.console;

import org.jspecify.annotations.NullMarked;
