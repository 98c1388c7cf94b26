@NullMarked
package dev.tidings.sailors;

import org.jspecify.annotations.NullMarked;
