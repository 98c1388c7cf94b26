/** The routes and models of the page Flow. */
@NullMarked
package dev.tidings.console.flow;

import org.jspecify.annotations.NullMarked;
