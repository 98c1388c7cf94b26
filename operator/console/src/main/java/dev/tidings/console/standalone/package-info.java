/** The console on the JDK's HTTP server, with a login of its own. */
@NullMarked
package dev.tidings.console.standalone;

import org.jspecify.annotations.NullMarked;
