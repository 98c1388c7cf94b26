/** Forwarding to other systems, and accepting their messages. */
@NullMarked
package dev.tidings.e2e.bridge;

import org.jspecify.annotations.NullMarked;
