@NullMarked
package dev.tidings.e2e.classes;

import org.jspecify.annotations.NullMarked;
