/** Background tasks that survive failures. */
@NullMarked
package dev.tidings.internal.background;

import org.jspecify.annotations.NullMarked;
