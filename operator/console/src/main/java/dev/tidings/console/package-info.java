/** The routes and pages of the console. Its API is HTTP; these classes are no API. */
@NullMarked
package dev.tidings.console;

import org.jspecify.annotations.NullMarked;
