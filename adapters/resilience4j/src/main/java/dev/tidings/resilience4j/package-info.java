/** Circuit breakers for subscriptions and for calls, with Resilience4j. */
@NullMarked
package dev.tidings.resilience4j;

import org.jspecify.annotations.NullMarked;
