@NullMarked
package dev.tidings.e2e.examples;

import org.jspecify.annotations.NullMarked;
