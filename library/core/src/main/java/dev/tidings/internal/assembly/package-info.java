/** Makes the parts of an instance, and starts and stops them in order. */
@NullMarked
package dev.tidings.internal.assembly;

import org.jspecify.annotations.NullMarked;
