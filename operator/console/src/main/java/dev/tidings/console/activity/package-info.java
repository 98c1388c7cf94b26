/** The routes and models of the page Activity. */
@NullMarked
package dev.tidings.console.activity;

import org.jspecify.annotations.NullMarked;
