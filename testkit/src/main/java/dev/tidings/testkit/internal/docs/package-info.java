/** Keeps the reference in the documentation equal to the code. */
@NullMarked
package dev.tidings.testkit.internal.docs;

import org.jspecify.annotations.NullMarked;
