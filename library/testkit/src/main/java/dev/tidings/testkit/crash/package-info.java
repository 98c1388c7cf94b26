/** Tests a service with simulated crashes. Start with {@link dev.tidings.testkit.crash.TidingsTest}. */
@NullMarked
package dev.tidings.testkit.crash;

import org.jspecify.annotations.NullMarked;
