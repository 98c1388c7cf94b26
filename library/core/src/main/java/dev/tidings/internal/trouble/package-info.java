/** The catalogue of all places where work can wait or stick, and the part that looks at them in a service. */
@NullMarked
package dev.tidings.internal.trouble;

import org.jspecify.annotations.NullMarked;
