/** An extension of the Maven that runs this repository's tests. */
@NullMarked
package dev.tidings.maven;

import org.jspecify.annotations.NullMarked;
