/** The routes and models of the page Sagas. */
@NullMarked
package dev.tidings.console.sagas;

import org.jspecify.annotations.NullMarked;
