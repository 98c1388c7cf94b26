/** The routes and models of the page Trends. */
@NullMarked
package dev.tidings.console.trends;

import org.jspecify.annotations.NullMarked;
