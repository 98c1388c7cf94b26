/** The routes and models of the page Events. */
@NullMarked
package dev.tidings.console.events;

import org.jspecify.annotations.NullMarked;
