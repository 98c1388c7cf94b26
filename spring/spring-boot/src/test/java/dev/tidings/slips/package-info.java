/** An application with a beginner's slips. Only the tests that name this package scan it. */
@NullMarked
package dev.tidings.slips;

import org.jspecify.annotations.NullMarked;
