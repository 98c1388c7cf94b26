/** Notes whether events reach a queue, and keeps those that reach none any more. */
@NullMarked
package dev.tidings.internal.route;

import org.jspecify.annotations.NullMarked;
