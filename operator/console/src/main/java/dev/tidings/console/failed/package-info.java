/** The routes and models of the page Failed messages. */
@NullMarked
package dev.tidings.console.failed;

import org.jspecify.annotations.NullMarked;
