/** The routes and models of the page Contracts. */
@NullMarked
package dev.tidings.console.contracts;

import org.jspecify.annotations.NullMarked;
