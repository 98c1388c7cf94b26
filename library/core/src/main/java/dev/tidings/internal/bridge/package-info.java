/** Forwards events to the clients of other systems, and accepts their messages (ADR 51). */
@NullMarked
package dev.tidings.internal.bridge;

import org.jspecify.annotations.NullMarked;
