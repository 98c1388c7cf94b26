/** The routes and models of the page Message. */
@NullMarked
package dev.tidings.console.message;

import org.jspecify.annotations.NullMarked;
