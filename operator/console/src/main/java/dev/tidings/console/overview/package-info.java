/** The routes and models of the page Overview. */
@NullMarked
package dev.tidings.console.overview;

import org.jspecify.annotations.NullMarked;
