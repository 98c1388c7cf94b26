/** Checks of the repository itself: its API files, pages, links and dependencies. */
@NullMarked
package dev.tidings.e2e.repository;

import org.jspecify.annotations.NullMarked;
